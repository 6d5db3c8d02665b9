package dev.ordeal.harness.target;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/**
 * Talks to a server that takes and returns JSON over HTTP. Waits for each answer, so it belongs in
 * a {@link dev.ordeal.harness.target.BlockingClient} or a {@link Probe}. Never sends a POST twice.
 */
public final class JsonHttp implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(1);
  private static final Duration ANSWER = Duration.ofSeconds(3);
  private static final int OK = 200;

  private final JsonMapper json = JsonMapper.builder().build();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT).build();
  private final HostPort server;

  /** Prepares a client; connects at the first request. */
  public JsonHttp(HostPort server) {
    this.server = server;
  }

  /**
   * Gets a path.
   *
   * @throws RefusedException if the server cannot be reached, so that nothing was sent
   * @throws IOException if there is no answer within three seconds, or no status 200
   */
  public JsonNode get(String path) throws IOException, RefusedException, InterruptedException {
    return send(request(path).GET().build());
  }

  /**
   * Posts a body, which is converted to JSON.
   *
   * @throws RefusedException as {@link #get}
   * @throws IOException as {@link #get}
   */
  public JsonNode post(String path, Object body)
      throws IOException, RefusedException, InterruptedException {
    HttpRequest.BodyPublisher bytes =
        HttpRequest.BodyPublishers.ofByteArray(json.writeValueAsBytes(body));
    return send(request(path).header("Content-Type", "application/json").POST(bytes).build());
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://" + server + path)).timeout(ANSWER);
  }

  private JsonNode send(HttpRequest request)
      throws IOException, RefusedException, InterruptedException {
    HttpResponse<byte[]> response;
    try {
      response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
    } catch (ConnectException | HttpConnectTimeoutException e) {
      throw new RefusedException("not sent: cannot connect to " + server);
    }
    if (response.statusCode() != OK) {
      throw new IOException(
          "HTTP status " + response.statusCode() + ": " + new String(response.body(), UTF_8));
    }
    return json.readTree(response.body());
  }

  /** Does nothing: a request ends within three seconds, and the connection after it. */
  @Override
  public void close() {}
}
