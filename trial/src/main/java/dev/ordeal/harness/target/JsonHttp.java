package dev.ordeal.harness.target;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.harness.target.request.SentRequests;
import dev.ordeal.harness.target.request.SingleRequest;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;

/**
 * Talks to a server that takes and returns JSON over HTTP. Waits for each answer, so it belongs in
 * a {@link dev.ordeal.harness.target.BlockingClient} or a {@link Probe}. Never sends a request
 * twice.
 */
public final class JsonHttp implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(1);
  private static final Duration ANSWER = Duration.ofSeconds(3);

  private final JsonMapper json = JsonMapper.builder().build();
  private final HostPort server;
  private final SentRequests sent = new SentRequests();

  /** Created at the first POST, because it starts a thread; null until then. */
  private HttpClient http;

  /** Prepares a client; connects at the first request. */
  public JsonHttp(HostPort server) {
    this.server = server;
  }

  /**
   * Gets a path.
   *
   * @throws RefusedException if the server cannot be reached, and no {@code JsonHttp} or {@link
   *     TextConnection} has sent anything for the present operation of a {@link BlockingClient};
   *     outside of one, if this object has never sent anything. An operation that has changed
   *     something in another way must not pass it on.
   * @throws IOException if there is no answer within three seconds, or none with status 200, 201 or
   *     204
   */
  public JsonNode get(String path) throws IOException, RefusedException, InterruptedException {
    return send(() -> SingleRequest.get(uri(path), CONNECT, ANSWER));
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
    HttpRequest request =
        HttpRequest.newBuilder(uri(path))
            .timeout(ANSWER)
            .header("Content-Type", "application/json")
            .POST(bytes)
            .build();
    return send(() -> exchange(request));
  }

  private synchronized HttpClient http() {
    if (http == null) {
      http =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .connectTimeout(CONNECT)
              .build();
    }
    return http;
  }

  private URI uri(String path) {
    return URI.create("http://" + server + path);
  }

  private SingleRequest.Answer exchange(HttpRequest request)
      throws IOException, InterruptedException {
    // The request's own limit ends with the headers of the answer.
    long deadline = System.nanoTime() + ANSWER.toNanos();
    HttpResponse<String> response = http().send(request, headers -> textUntil(deadline));
    return new SingleRequest.Answer(response.statusCode(), Map.of(), response.body());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // orTimeout returns the future that it changes.
  private static HttpResponse.BodySubscriber<String> textUntil(long deadline) {
    HttpResponse.BodySubscriber<String> text = HttpResponse.BodySubscribers.ofString(UTF_8);
    text.getBody().toCompletableFuture().orTimeout(deadline - System.nanoTime(), NANOSECONDS);
    return text;
  }

  private interface Exchange {
    SingleRequest.Answer run() throws IOException, InterruptedException;
  }

  private JsonNode send(Exchange exchange)
      throws IOException, RefusedException, InterruptedException {
    boolean connected = true;
    try {
      SingleRequest.Answer answer = exchange.run();
      if (!answer.isDone()) {
        throw new IOException("HTTP status " + answer.status() + ": " + answer.body());
      }
      return json.readTree(answer.body());
    } catch (ConnectException | HttpConnectTimeoutException e) {
      connected = false;
      if (sent.any()) {
        throw new IOException("cannot connect to " + server + " after an earlier request", e);
      }
      throw new RefusedException("not sent: cannot connect to " + server);
    } finally {
      if (connected) {
        sent.add();
      }
    }
  }

  /** Does not wait: a request ends within three seconds, and the connection after it. */
  @Override
  public synchronized void close() {
    // An HttpClient can be shut down since Java 21. In a simulation, garbage collection would
    // never end its thread.
    if (http instanceof AutoCloseable) {
      try {
        HttpClient.class.getMethod("shutdown").invoke(http);
      } catch (ReflectiveOperationException e) {
        throw new LinkageError("an HttpClient that can be closed can be shut down", e);
      }
    }
    http = null;
  }
}
