import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import okhttp3.*;

public class Orders {
  static final boolean FIXED = !System.getenv().getOrDefault("FIXED", "").isEmpty();
  static final OkHttpClient HTTP = new OkHttpClient();

  public static void main(String[] a) throws Exception {
    HttpServer s = HttpServer.create(new InetSocketAddress(8000), 0);
    s.setExecutor(java.util.concurrent.Executors.newFixedThreadPool(50));
    s.createContext(
        "/orders/",
        x -> {
          String id = x.getRequestURI().getPath().substring(8), body;
          int code = 200;
          Request.Builder q = new Request.Builder();
          if (x.getRequestMethod().equals("POST")) {
            q.url("http://payments:8000/charges")
                .post(
                    RequestBody.create(
                        MediaType.get("application/json"),
                        "{\"order\":\"" + id + "\",\"cents\":500}"));
            if (FIXED) q.header("Idempotency-Key", "order-" + id);
          } else q.url("http://payments:8000/charges?order=" + id);
          try (Response r = HTTP.newCall(q.build()).execute()) {
            body = r.body().string();
            if (!r.isSuccessful()) code = 502;
          } catch (Exception e) {
            code = 502;
            body = e.toString();
            System.err.println(e);
          }
          x.sendResponseHeaders(code, body.isEmpty() ? -1 : body.getBytes().length);
          x.getResponseBody().write(body.getBytes());
          x.close();
        });
    s.start();
  }
}
