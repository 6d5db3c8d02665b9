package dev.ordeal.simulator.programs;

import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.ExecutionException;

/** Asks the {@link Web} server of a host with the JDK's clients, and drops each after its use. */
public final class WebClients {
  private WebClients() {}

  /** The arguments are the host, and whether to run the garbage collector. */
  public static void main(String[] arguments) throws Exception {
    URI uri = URI.create("http://" + arguments[0] + "/");
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(2)).build();
    for (int i = 0; i < 3; i++) {
      try {
        System.out.println(
            HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofByteArray())
                .get()
                .statusCode());
        HttpURLConnection older = (HttpURLConnection) uri.toURL().openConnection();
        System.out.println(older.getInputStream().readAllBytes().length);
      } catch (ExecutionException e) {
        System.out.println(e.getCause().getClass().getSimpleName());
      }
      if (Boolean.parseBoolean(arguments[1])) {
        System.gc();
      }
      Thread.sleep(10_000);
    }
  }
}
