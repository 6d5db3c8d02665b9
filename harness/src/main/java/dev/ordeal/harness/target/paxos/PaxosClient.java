package dev.ordeal.harness.target.paxos;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.paxos.sim.EventualMapping;
import dev.ordeal.harness.target.paxos.sim.NodeChange;
import dev.ordeal.harness.target.paxos.sim.TransactionMapping;
import dev.ordeal.history.JsonValue;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client that sends one HTTP request for each operation, usually always to the same node.
 *
 * <p>The answer's field {@code outcome} decides the completion, not the HTTP status. An operation
 * without an answer completes as {@code info}. It completes as {@code fail} only if the connection
 * was refused, because then nothing was sent. The JDK's client repeats a request on another
 * connection only if it is a GET, so it never sends a write twice.
 */
final class PaxosClient implements Client {
  private static final ObjectMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /** The key of operations without a key. */
  private static final String SINGLE_KEY = "x";

  /** Longer than the node's own timeout of two seconds, after which it answers {@code unknown}. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final HttpClient http;
  private final String client;
  private final Function<String, HostPort> nodes;
  private long requests;

  /**
   * @param nodes returns the node to ask for a key
   */
  PaxosClient(HttpClient http, String id, Function<String, HostPort> nodes) {
    this.http = http;
    this.client = id;
    this.nodes = nodes;
  }

  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    HttpRequest request;
    try {
      request = request(operation);
    } catch (IllegalArgumentException | JacksonException e) {
      return CompletableFuture.completedFuture(
          Completion.fail(operation.value(), "not sent: " + e.getMessage()));
    }
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray())
        .handle((response, problem) ->
            problem == null ? completion(operation, response) : unanswered(operation, problem));
  }

  private HttpRequest request(Operation operation) {
    String key = operation.key() == null ? SINGLE_KEY : operation.key();
    boolean isEventual = EventualMapping.isEventual(operation);
    String base = "http://" + nodes.apply(key) + "/v1/";
    String uri =
        base
            + (isEventual ? "eventual/" : "kv/")
            + URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
    HttpRequest.Builder builder = HttpRequest.newBuilder().timeout(TIMEOUT);
    if (isEventual) {
      String method = EventualMapping.method(operation);
      return builder
          .uri(URI.create(uri))
          .method(method, method.equals("PUT") ? body(operation.value()) : BodyPublishers.noBody())
          .build();
    }
    // With this id a request takes effect once, even if the node has to forward it repeatedly.
    builder.header("Ordeal-Client", client).header("Ordeal-Request", Long.toString(++requests));
    return switch (operation.f()) {
      case "read", "get" -> builder.uri(URI.create(uri)).GET().build();
      case "write" -> builder.uri(URI.create(uri)).PUT(body(operation.value())).build();
      case "delete" -> builder.uri(URI.create(uri)).DELETE().build();
      case "txn" ->
          builder
              .uri(URI.create(base + "transactions"))
              .POST(body(TransactionMapping.body(operation)))
              .build();
      case "cas" -> builder.uri(URI.create(uri + "/cas")).POST(body(cas(operation))).build();
      default -> {
        NodeChange change = NodeChange.of(operation);
        HttpRequest.BodyPublisher argument =
            change.argument() == null ? BodyPublishers.noBody() : body(change.argument());
        yield builder.uri(URI.create(uri + "/" + change.path())).POST(argument).build();
      }
    };
  }

  private static Map<String, Object> cas(Operation operation) {
    if (operation.value() instanceof List<?> pair && pair.size() == 2) {
      Map<String, Object> body = new LinkedHashMap<>();
      body.put("expected", pair.get(0));
      body.put("value", pair.get(1));
      return body;
    }
    throw new IllegalArgumentException("a cas carries [expected, new], not " + operation.value());
  }

  private static HttpRequest.BodyPublisher body(Object value) {
    return BodyPublishers.ofByteArray(JSON.writeValueAsBytes(value));
  }

  private static Completion completion(Operation operation, HttpResponse<byte[]> response) {
    Object value = operation.value();
    Map<?, ?> answer;
    try {
      answer = JSON.readValue(response.body(), Map.class);
      if (answer == null) {
        throw new IOException("it is null");
      }
      Object outcome = answer.get("outcome");
      if ("ok".equals(outcome) && EventualMapping.isEventual(operation)) {
        return Completion.ok(
            EventualMapping.result(
                operation,
                JsonValue.canonical(answer.get("value")),
                JsonValue.canonical(answer.get("stamp")),
                answer.get("replica")));
      }
      if ("ok".equals(outcome) && TransactionMapping.isTransaction(operation)) {
        return Completion.ok(
            TransactionMapping.completed(
                operation,
                JsonValue.canonical(answer.get("results")),
                ((Number) answer.get("slot")).longValue()));
      }
      if ("ok".equals(outcome)) {
        return Completion.ok(NodeChange.returnsAnswer(operation) ? readValue(answer) : value);
      }
      if ("fail".equals(outcome)) {
        return Completion.fail(value, reason(answer));
      }
      if ("unknown".equals(outcome)) {
        return Completion.info(value, reason(answer));
      }
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      return Completion.info(
          value, "malformed answer (HTTP " + response.statusCode() + "): " + e.getMessage());
    }
    return Completion.info(
        value, "answer without outcome (HTTP " + response.statusCode() + "): " + answer);
  }

  private static Object readValue(Map<?, ?> answer) throws IOException {
    if (!answer.containsKey("value")) {
      throw new IOException("the value is missing");
    }
    return JsonValue.canonical(answer.get("value"));
  }

  private static String reason(Map<?, ?> answer) {
    String reason = String.valueOf(answer.get("reason"));
    if (answer.containsKey("actual")) {
      return reason + ": actual " + answer.get("actual");
    }
    return answer.containsKey("message") ? reason + ": " + answer.get("message") : reason;
  }

  private static Completion unanswered(Operation operation, Throwable problem) {
    Throwable cause = problem;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof ConnectException) {
      return Completion.fail(operation.value(), "connection refused");
    }
    if (cause instanceof HttpTimeoutException) {
      return Completion.info(operation.value(), "timed out");
    }
    return Completion.info(operation.value(), "connection broken: " + cause.getMessage());
  }

  /** Does nothing, because all clients of the target share their connections. */
  @Override
  public void close() {}
}
