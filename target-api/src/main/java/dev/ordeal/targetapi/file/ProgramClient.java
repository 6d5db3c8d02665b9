package dev.ordeal.targetapi.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.CheckedTarget;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.history.Call;
import dev.ordeal.history.JsonValue;
import dev.ordeal.history.Operation;
import dev.ordeal.history.text.Limits;
import dev.ordeal.targetapi.installed.ProcessTree;
import dev.ordeal.targetapi.log.Log;
import dev.ordeal.workload.RefusedException;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Passes each operation to a program of its own as a line of JSON, and reads one line back. */
final class ProgramClient extends BlockingClient<ProgramClient.Lease>
    implements CheckedTarget.Witness {
  private static final Log LOG = Log.of(ProgramClient.class);

  /** Sorts the fields of objects, so that equal values give equal texts. */
  private static final JsonMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .build();

  /** The functions whose result is the value that they were called with. */
  private static final Set<String> CHANGES =
      Set.of(
          "write",
          "delete",
          "cas",
          "add",
          "append",
          "inc",
          "dec",
          "enqueue",
          "release",
          "transfer",
          CheckedTarget.SETUP);

  /** After any other function, a program may hold a lock or messages of its client. */
  private static final Set<String> STATELESS =
      Set.of("read", "read-local", "write", "cas", "delete", CheckedTarget.SETUP);

  private final Callable<ProcessBuilder> program;
  private final Exchange exchange = new Exchange();
  private final IdlePrograms idle;
  private final ClientView view;

  ProgramClient(Callable<ProcessBuilder> program, IdlePrograms idle, ClientView view) {
    this.program = program;
    this.idle = idle;
    this.view = view;
  }

  /** A process for as long as this client uses it. */
  final class Lease implements AutoCloseable {
    private final Running running;

    /** Whether another client could use the process as it is. */
    private boolean isReusable = true;

    private boolean isAsking;
    private boolean isClosed;

    Lease(Running running) {
      this.running = running;
    }

    synchronized void asking(Operation operation) throws IOException {
      if (isClosed) {
        throw new IOException("the client is closed");
      }
      isAsking = true;
      isReusable &= STATELESS.contains(operation.f());
    }

    synchronized void answered(boolean isOk) {
      isAsking = false;
      running.failures = isOk ? 0 : running.failures + 1;
      if (isOk) {
        idle.succeeded(view);
      }
    }

    @Override
    public synchronized void close() {
      isClosed = true;
      if (isAsking || !isReusable || !idle.keeps(view, running, running.failures)) {
        running.kill();
      }
    }
  }

  /** A process of the program. Its standard error goes to the log. */
  static final class Running {
    private final Process process;
    private final Thread errors = new Thread(this::logErrors, "client-stderr");
    private volatile String lastError = "";
    private long requests;
    private int failures;

    Running(Process process) {
      this.process = process;
      errors.setDaemon(true);
      errors.start();
    }

    private void logErrors() {
      try (BufferedReader reader = process.errorReader(UTF_8)) {
        while (true) {
          String line = line(reader);
          LOG.info("client program: {}", line);
          if (!line.isBlank()) {
            lastError = line;
          }
        }
      } catch (IOException ended) {
        // There is no more to log.
      }
    }

    private static String line(Reader reader) throws IOException {
      StringBuilder line = new StringBuilder();
      for (int next = reader.read(); next != '\n'; next = reader.read()) {
        if (next < 0) {
          throw new EOFException("the program has closed its output");
        }
        if (line.append((char) next).length() > Limits.RECORD_BYTES) {
          throw new IOException("the program writes a line without end");
        }
      }
      return line.toString();
    }

    String ask(String request) throws IOException, InterruptedException {
      try {
        process.outputWriter(UTF_8).append(request).append('\n').flush();
        return line(process.inputReader(UTF_8));
      } catch (IOException e) {
        if (!process.waitFor(1, TimeUnit.SECONDS)) {
          throw e;
        }
        errors.join(1_000);
        throw new IOException(
            Exchange.shortened(
                "the program ended with exit code "
                    + process.exitValue()
                    + ": "
                    + LoginErrors.marked(lastError)),
            e);
      }
    }

    void kill() {
      ProcessTree.kill(process);
    }
  }

  @Override
  protected Lease connect() throws Exception {
    Optional<Running> earlier = idle.take(view).filter(each -> each.process.isAlive());
    return new Lease(earlier.isPresent() ? earlier.get() : new Running(program.call().start()));
  }

  @Override
  protected Object execute(Lease lease, Operation operation)
      throws IOException, InterruptedException, RefusedException {
    if (operation.f().equals(TargetFile.START_PROGRAM.f())) {
      return null;
    }
    lease.asking(operation);
    JsonNode answer = ask(lease.running, operation);
    lease.answered(List.of("ok", "mismatch").contains(answer.path("type").asString("")));
    String error =
        Exchange.shortened(
            LoginErrors.marked(answer.path("error").asString("the program gave no error")));
    return switch (answer.path("type").asString("")) {
      case "ok" -> {
        if (CHANGES.contains(operation.f())) {
          yield operation.value();
        }
        if (!answer.has("value")) {
          throw new IOException("the answer has no \"value\"; null says that there is none");
        }
        yield JsonValue.canonical(JSON.treeToValue(answer.get("value"), Object.class));
      }
      case "mismatch" -> throw new RefusedException(Call.CAS_MISMATCH);
      case "fail" -> throw new RefusedException(error);
      case "info" -> {
        if (isHarmless(operation)) {
          throw new RefusedException(error); // Keeps the process.
        }
        throw new IOException(error);
      }
      default -> throw new IOException("\"type\" must be ok, mismatch, fail or info");
    };
  }

  /**
   * Sends a request and reads its answer. The id keeps an answer from being matched to the next
   * request.
   */
  private JsonNode ask(Running running, Operation operation)
      throws IOException, InterruptedException {
    Map<String, Object> fields = new HashMap<>();
    fields.put("id", ++running.requests);
    fields.put("f", operation.f());
    fields.put("key", operation.key() == null ? "x" : operation.key());
    fields.put("value", operation.value());
    String request = JSON.writeValueAsString(fields);
    exchange.asked(request);
    String line = running.ask(request);
    exchange.answered(line);
    JsonNode answer;
    try {
      answer = JSON.readTree(line);
    } catch (JacksonException e) {
      throw new IOException("the answer is not JSON; print everything else to standard error", e);
    }
    if (!answer.path("id").isIntegralNumber()
        || answer.path("id").longValue() != running.requests) {
      throw new IOException("the answer does not have the \"id\" of the request");
    }
    return answer;
  }

  @Override
  public String lastExchange() {
    return exchange.toString();
  }
}
