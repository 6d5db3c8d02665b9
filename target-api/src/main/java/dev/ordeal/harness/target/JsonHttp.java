package dev.ordeal.harness.target;

import dev.ordeal.targetapi.request.SentRequests;
import dev.ordeal.targetapi.request.SingleRequest;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Talks to a server that takes and returns JSON over HTTP. Waits for each answer, so it belongs in
 * a {@link dev.ordeal.harness.target.BlockingClient} or a {@link Probe}. Never sends a request
 * twice.
 */
public final class JsonHttp implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(1);
  private static final Duration ANSWER = Duration.ofSeconds(3);

  private final JsonMapper json = JsonMapper.builderWithJackson2Defaults().build();
  private final HostPort server;
  private final SentRequests sent = new SentRequests();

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
   * @throws IOException if no answer comes within three seconds, its status is not 200, 201 or 204,
   *     or its body is not JSON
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
    String text = json.writeValueAsString(body);
    return send(() ->
        SingleRequest.to(
            uri(path), "POST", Map.of("Content-Type", "application/json"), text, CONNECT, ANSWER));
  }

  private URI uri(String path) {
    return URI.create("http://" + server + path);
  }

  private interface Exchange {
    SingleRequest.Answer run() throws IOException;
  }

  private JsonNode send(Exchange exchange)
      throws IOException, RefusedException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    boolean connected = true;
    try {
      SingleRequest.Answer answer = exchange.run();
      if (!answer.isDone()) {
        throw new IOException("HTTP status " + answer.status() + ": " + answer.body());
      }
      return json.readTree(answer.body());
    } catch (JacksonException e) {
      throw new IOException("the answer is not JSON: " + e.getOriginalMessage(), e);
    } catch (ConnectException e) {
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

  /** Does nothing, since each request closes its connection. */
  @Override
  public void close() {}
}
