package dev.ordeal.target.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.DamagedValueException;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.StoredText;
import dev.ordeal.history.JsonValue;
import dev.ordeal.history.Operation;
import dev.ordeal.target.zookeeper.Session.Reply;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.zookeeper.KeeperException.Code;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client of one server, with a session of its own. The value of a key is the content of a znode,
 * as JSON; a key without a znode has the value null.
 *
 * <p>A request that the server refused, or that was never sent, completes as {@code fail}. Any
 * other write without an answer completes as {@code info}. A read changes nothing, so it never
 * does.
 */
final class ZooKeeperClient implements Client {
  /** The key of operations without a key. */
  private static final String SINGLE_KEY = "x";

  /** How often an operation starts over because another client was faster. */
  private static final int ATTEMPTS = 20;

  private final ObjectMapper json = JsonMapper.builderWithJackson2Defaults().build();
  private final StoredText stored = new StoredText();
  private final HostPort server;
  private final ZooKeeperReads reads;
  private final ZooKeeperWrites writes;
  private Session session;

  ZooKeeperClient(HostPort server, ZooKeeperReads reads, ZooKeeperWrites writes) {
    this.server = server;
    this.reads = reads;
    this.writes = writes;
  }

  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    try {
      if (session == null || !session.lives()) {
        session = new Session(server, writes);
      }
      String path = path(operation.key());
      return switch (operation.f()) {
        case "read" -> read(get(path));
        case "read-local" -> read(session.get(path));
        case "write" -> write(operation, path, text(operation.value()), ATTEMPTS);
        case "delete" -> delete(operation, path);
        case "cas" -> cas(operation, path, ATTEMPTS);
        default ->
            throw new IllegalArgumentException("target zookeeper has no function " + operation.f());
      };
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      return failed(operation, "not sent: " + e.getMessage());
    }
  }

  private static String path(String key) {
    return "/" + URLEncoder.encode(key == null ? SINGLE_KEY : key, UTF_8);
  }

  private String text(Object value) {
    return "".equals(value) ? "" : json.writeValueAsString(value);
  }

  private CompletionStage<Completion> read(CompletionStage<Reply> request) {
    return request.thenApply(reply ->
        isValue(reply) ? Completion.ok(value(reply)) : Completion.fail(null, reason(reply)));
  }

  /** Reads a znode in the chosen way; the reply is of the first request that failed. */
  private CompletionStage<Reply> get(String path) {
    Session used = session;
    return switch (reads) {
      case LOCAL -> used.get(path);
      case SYNC -> used.sync(path).thenCompose(ifOk(synced -> used.get(path)));
      case QUORUM -> used.commitNothing().thenCompose(ifOk(committed -> used.get(path)));
    };
  }

  private static Function<Reply, CompletionStage<Reply>> ifOk(
      Function<Reply, CompletionStage<Reply>> next) {
    return reply ->
        reply.code() == Code.OK ? next.apply(reply) : CompletableFuture.completedFuture(reply);
  }

  private static boolean isValue(Reply read) {
    return read.code() == Code.OK || read.code() == Code.NONODE;
  }

  private Object value(Reply read) {
    if (read.code() == Code.NONODE) {
      return null;
    }
    if ("".equals(read.content())) {
      return "";
    }
    try {
      return stored.json(read.content());
    } catch (DamagedValueException e) {
      return read.content();
    }
  }

  private CompletionStage<Completion> write(
      Operation operation, String path, String content, int attempts) {
    Session used = session;
    return used.set(path, content)
        .thenCompose(set ->
            set.code() == Code.NONODE
                ? used.create(path, content)
                    .thenCompose(created ->
                        created.code() == Code.NODEEXISTS && attempts > 1
                            ? write(operation, path, content, attempts - 1)
                            : written(operation, created))
                : written(operation, set));
  }

  /** A quorum also commits the error that there is no such znode. */
  private CompletionStage<Completion> delete(Operation operation, String path) {
    return session
        .delete(path)
        .thenCompose(reply ->
            reply.code() == Code.NONODE
                ? CompletableFuture.completedFuture(Completion.ok(null))
                : written(operation, reply));
  }

  private CompletionStage<Completion> cas(Operation operation, String path, int attempts) {
    if (!(operation.value() instanceof List<?> pair) || pair.size() != 2) {
      throw new IllegalArgumentException("a cas carries [expected, new], not " + operation.value());
    }
    Session used = session;
    return get(path)
        .thenCompose(read -> {
          if (!isValue(read)) {
            return failed(operation, "the read before failed: " + reason(read));
          }
          Object actual = value(read);
          if (!Objects.equals(actual, JsonValue.canonical(pair.get(0)))) {
            return failed(operation, "cas-mismatch: actual " + actual);
          }
          String content;
          try {
            content = text(pair.get(1));
          } catch (JacksonException e) {
            return failed(operation, "not sent: " + e.getMessage());
          }
          CompletionStage<Reply> replaced =
              read.code() == Code.NONODE
                  ? used.create(path, content)
                  : used.set(path, content, read.version());
          return replaced.thenCompose(reply ->
              isRefused(reply) && attempts > 1
                  ? cas(operation, path, attempts - 1)
                  : written(operation, reply));
        });
  }

  /** Returns whether the server refused a change because the znode is not as it was read. */
  private static boolean isRefused(Reply reply) {
    return switch (reply.code()) {
      case BADVERSION, NODEEXISTS, NONODE -> true;
      default -> false;
    };
  }

  private static CompletionStage<Completion> written(Operation operation, Reply reply) {
    if (reply.code() == Code.OK) {
      return CompletableFuture.completedFuture(Completion.ok(operation.value()));
    }
    if (isRefused(reply)) {
      return failed(operation, "other clients were faster " + ATTEMPTS + " times");
    }
    return reply.sent()
        ? CompletableFuture.completedFuture(Completion.info(operation.value(), reason(reply)))
        : failed(operation, reason(reply));
  }

  private static String reason(Reply reply) {
    String reason =
        switch (reply.code()) {
          case CONNECTIONLOSS -> reply.sent() ? "connection lost" : "not connected";
          case SESSIONEXPIRED -> "session expired";
          default -> reply.code().toString();
        };
    return reply.sent() ? reason : "not sent: " + reason;
  }

  private static CompletionStage<Completion> failed(Operation operation, String reason) {
    return CompletableFuture.completedFuture(Completion.fail(operation.value(), reason));
  }

  @Override
  public void close() {
    if (session != null) {
      session.close();
    }
  }
}
