package dev.ordeal.target.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.RefusedLogin;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.concurrent.CompletionStage;

/** Nodes of etcd that the user has set up, and which may ask for a login. */
final class JoinedEtcd extends JoinedTarget {
  private static final int MILLIS = 2_000;

  JoinedEtcd(EtcdTarget usual) {
    super(usual);
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return super.ready(view).thenCompose(healthy -> Probe.ask(() -> healthy && mayRead(view)));
  }

  /**
   * An error of etcd ends with an HTTP trailer, on which the client within {@code JsonHttp} fails.
   */
  private boolean mayRead(ClientView view) throws IOException {
    URI range = URI.create("http://" + view.address(EtcdTarget.CLIENT) + "/v3/kv/range");
    HttpURLConnection http = (HttpURLConnection) range.toURL().openConnection(Proxy.NO_PROXY);
    http.setConnectTimeout(MILLIS);
    http.setReadTimeout(MILLIS);
    http.setDoOutput(true);
    http.setRequestProperty("Content-Type", "application/json");
    try {
      http.getOutputStream()
          .write(
              "{\"key\": \"%s\", \"serializable\": true}"
                  .formatted(EtcdClient.base64(runName()))
                  .getBytes(UTF_8));
      if (http.getResponseCode() == HttpURLConnection.HTTP_OK) {
        return true;
      }
      InputStream body = http.getErrorStream();
      String error = body == null ? "" : new String(body.readAllBytes(), UTF_8);
      throw new IOException(
          error.contains("user name is empty")
              ? RefusedLogin.error(
                  "this client cannot log in, so turn authentication off or write a target file")
              : "HTTP status " + http.getResponseCode() + ": " + error);
    } finally {
      http.disconnect();
    }
  }
}
