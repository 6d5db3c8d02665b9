import com.sun.net.httpserver.*;
import java.net.InetSocketAddress;
import org.apache.http.client.config.RequestConfig;
import org.apache.http.client.methods.*;
import org.apache.http.impl.client.*;
import org.apache.http.util.EntityUtils;

public class Tiles {
  static final boolean FIXED = !System.getenv().getOrDefault("FIXED", "").isEmpty();
  static final CloseableHttpClient HTTP =
      HttpClients.custom()
          .setDefaultRequestConfig(
              RequestConfig.custom().setConnectTimeout(3000).setSocketTimeout(10000).build())
          .build();

  static String tile(String id) throws Exception {
    CloseableHttpResponse r = HTTP.execute(new HttpGet("http://maps:8000/render/" + id));
    int code = r.getStatusLine().getStatusCode();
    if (code != 200) {
      if (FIXED) r.close();
      throw new Exception("the map server answered " + code);
    }
    try (r) {
      return EntityUtils.toString(r.getEntity());
    }
  }

  public static void main(String[] a) throws Exception {
    HttpServer s = HttpServer.create(new InetSocketAddress(8000), 0);
    s.setExecutor(java.util.concurrent.Executors.newFixedThreadPool(50));
    s.createContext(
        "/tiles/",
        x -> {
          int code = 200;
          String body;
          try {
            body = tile(x.getRequestURI().getPath().substring(7));
          } catch (Exception e) {
            code = 502;
            body = e.toString();
            System.err.println(e);
          }
          x.sendResponseHeaders(code, body.getBytes().length);
          x.getResponseBody().write(body.getBytes());
          x.close();
        });
    s.start();
  }
}
