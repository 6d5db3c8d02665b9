package dev.ordeal.node.server;

import dev.ordeal.node.config.NodeConfig;
import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.Input;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.ring.Ring;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Serves {@code /v1/kv/{key}}: passes each request to the core and sends the core's answer.
 *
 * <p>No thread waits for an answer. During a partition many requests wait, and they must not block
 * the ones that can be served.
 */
final class KeyValueHandler implements HttpCall.Handler {

  /** What older nodes do not know. */
  private static final Set<Op.Kind> NEW =
      Set.of(Op.Kind.UPDATE, Op.Kind.CAS_VERSION, Op.Kind.TRANSACTION);

  private final PendingCalls<Outcome> calls;
  private final Consumer<Input> core;
  private final NodeMetrics metrics;
  private final NodeConfig config;
  private final boolean hasTags;

  /**
   * @param core takes the submitted requests
   */
  KeyValueHandler(
      PendingCalls<Outcome> calls,
      Consumer<Input> core,
      NodeMetrics metrics,
      NodeConfig config,
      boolean hasTags) {
    this.calls = calls;
    this.core = core;
    this.metrics = metrics;
    this.config = config;
    this.hasTags = hasTags;
  }

  @Override
  public void handle(HttpCall http, HttpCall.Answer answer) {
    long arrived = System.nanoTime();
    try {
      KeyValueRequest parsed = KeyValueRequest.parse(http, config.reads());
      if (!config.members().containsAll(parsed.ringMembers())) {
        throw new BadRequestException("body: expected some of the nodes " + config.members());
      }
      checkPartition(parsed.request().command().op().keys());
      submit(parsed, answer, arrived);
    } catch (BadRequestException e) {
      refuse(answer, 400, "malformed", e.getMessage());
    }
  }

  private void checkPartition(List<String> keys) throws BadRequestException {
    for (String key : keys.subList(1, keys.size())) {
      if (partitionOf(key) != partitionOf(keys.get(0))) {
        throw new BadRequestException(
            "the keys %s and %s are in different partitions; ".formatted(keys.get(0), key)
                + (hasTags
                    ? "a transaction needs keys with the same text in braces, such as {a}x and {a}y"
                    : "this cluster has no tags, so braces do not bring them together"));
      }
    }
  }

  private int partitionOf(String key) {
    return Ring.partitionOf(key, config.partitions(), hasTags);
  }

  private void submit(KeyValueRequest parsed, HttpCall.Answer answer, long arrived) {
    Op.Kind operation = parsed.request().command().op().kind();
    boolean isNew =
        parsed.opensSession() || NEW.contains(operation) || !parsed.ringMembers().isEmpty();
    if (isNew && config.format().allowsOlderNodes()) {
      // An older node would execute the requests of an expired session, and know no changes.
      refuse(
          answer,
          503,
          "upgrading",
          "sessions, changes, versions, transactions and other members need format "
              + FormatVersion.V4.wire());
      return;
    }
    Request request = parsed.request();
    long call =
        calls.admit(outcome -> {
          long nanos = System.nanoTime() - arrived;
          answer.send(() -> reply(parsed, nanos, outcome));
        });
    if (call == 0) {
      refuse(answer, 429, "overloaded", "too many waiting requests, or the node is stopping");
      return;
    }
    int millis = parsed.timeoutMillis().orElse(config.requestTimeoutMillis());
    long deadline = arrived + TimeUnit.MILLISECONDS.toNanos(millis);
    core.accept(new Input.Submit(call, request, deadline));
  }

  private void refuse(HttpCall.Answer answer, int status, String reason, String message) {
    metrics.answered("fail");
    answer.send(JsonReply.refusal(status, reason, message)::toHttp);
  }

  private HttpReply reply(KeyValueRequest parsed, long nanos, Optional<Outcome> outcome) {
    Op.Kind operation = parsed.request().command().op().kind();
    count(parsed.request(), parsed.request().command().op().isRead(), nanos, outcome);
    if (outcome.isEmpty()) {
      return JsonReply.unknown("node-stopped").toHttp();
    }
    boolean isSession = parsed.opensSession() && outcome.get() instanceof Outcome.Ok;
    return (isSession
            ? JsonReply.session(((Outcome.Ok) outcome.get()).slot())
            : JsonReply.of(outcome.get(), operation))
        .toHttp();
  }

  private void count(Request request, boolean isRead, long nanos, Optional<Outcome> outcome) {
    Outcome.Kind kind = outcome.map(Outcome::kind).orElse(Outcome.Kind.UNKNOWN);
    metrics.answered(kind.name().toLowerCase(Locale.ROOT));
    if (kind == Outcome.Kind.OK && isRead) {
      metrics.wasRead(request.readMode().code(), nanos);
    } else if (kind == Outcome.Kind.OK) {
      metrics.committed(nanos);
    }
  }
}
