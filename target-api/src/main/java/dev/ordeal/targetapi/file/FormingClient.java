package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.CheckedTarget;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/**
 * Forms the cluster of a target file, and checks that a node names the leader. A failure has the
 * whole message for the user. Closing the client ends all steps of the trial.
 */
public final class FormingClient implements Client, CheckedTarget.Witness {
  /** The process for which a target file's target creates this client. No trial has so many. */
  public static final int PROCESS = Integer.MAX_VALUE / 2;

  /** Runs the steps of {@code form}, and those of each node's first start. */
  public static final Operation FORM = new Operation("form", null, null);

  /** Asks the nodes until one names a leader. */
  public static final Operation FIND_LEADER = new Operation("find-leader", null, null);

  private static final int PAUSE_MILLIS = 300;
  private static final int CONNECT_MILLIS = 1_000;

  /** A cluster that serves has its leader already, or gets one within a few elections. */
  private static final Duration ELECTION = Duration.ofSeconds(15);

  private final FileTarget file;
  private final ClientView view;
  private final Duration limit;
  private volatile boolean closed;

  FormingClient(FileTarget file, ClientView view) {
    this.file = file;
    this.view = view;
    this.limit = file.startLimit();
  }

  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    return Probe.ask(() -> {
      try {
        if (operation.equals(FORM)) {
          form();
        } else if (file.cluster().leader().isPresent()) {
          findLeader(file.cluster().leader().get());
        }
        return Completion.ok(null);
      } catch (IOException e) {
        return Completion.fail(null, e.getMessage());
      }
    });
  }

  private ClientView at(String node) {
    return new ClientView(node, view.workload(), view.addresses(), view.otherRoles());
  }

  private void form() throws IOException, InterruptedException {
    file.setup().open();
    List<SetupStep> steps = file.cluster().form();
    view.nodes().forEach(node -> file.started(at(node)));
    long deadline = System.nanoTime() + limit.toNanos();
    if (!steps.isEmpty()) {
      for (String node : view.nodes()) {
        retry(deadline, () -> requireListening(node), error -> failure(steps.getFirst(), error));
      }
    }
    for (SetupStep step : steps) {
      for (String node : step.on().among(view.nodes())) {
        retry(
            System.nanoTime() + limit.toNanos(),
            () -> step.run(at(node), file.port(), file.setup().values(), limit),
            error -> failure(step, "on " + node + ", " + error));
      }
    }
    deadline = System.nanoTime() + limit.toNanos();
    while (!closed && unfinished().isPresent()) {
      if (System.nanoTime() - deadline >= 0 || file.setup().failure().isPresent()) {
        throw new IOException(
            file.setup().failure().or(this::unfinished).orElse("the start-limit has passed"));
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private Optional<String> unfinished() {
    return view.nodes().stream()
        .flatMap(node -> file.setup().unfinished(node).stream())
        .findFirst();
  }

  private String failure(SetupStep step, String error) {
    return step.call().located("'form' of %s did not succeed: %s".formatted(file.name(), error))
        + unfinished().map(why -> "; also, " + why).orElse("");
  }

  private void findLeader(LeaderCall leader) throws IOException, InterruptedException {
    AtomicInteger turn = new AtomicInteger();
    retry(
        System.nanoTime() + Math.min(limit.toNanos(), ELECTION.toNanos()),
        () ->
            leader.ask(
                at(view.nodes().get(turn.getAndIncrement() % view.nodes().size())),
                file.port(),
                file.setup().values()),
        error -> leader.call().located("no node has named a leader: " + error));
  }

  private interface Attempt {
    void run() throws IOException;
  }

  /** Reports the first error too, since later attempts may only trip over what that one left. */
  private void retry(long deadline, Attempt attempt, UnaryOperator<String> message)
      throws IOException, InterruptedException {
    Optional<String> first = Optional.empty();
    while (!closed) {
      try {
        attempt.run();
        return;
      } catch (IOException e) {
        String error = String.valueOf(e.getMessage()).strip();
        if (System.nanoTime() - deadline >= 0 || e instanceof SetupStep.MissingValueException) {
          throw new IOException(
              message.apply(
                  error
                      + first
                          .filter(old -> !old.equals(error))
                          .map(old -> "; at first: " + old)
                          .orElse("")),
              e);
        }
        first = first.or(() -> Optional.of(error));
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    throw new IOException("the trial has ended");
  }

  /** A proxy in front of a node accepts every connection, and closes it if the node refuses. */
  private void requireListening(String node) throws IOException {
    HostPort address = view.address(node, file.port().name());
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
      socket.setSoTimeout(PAUSE_MILLIS);
      try {
        if (socket.getInputStream().read() < 0) {
          throw new EOFException("it closes the connection");
        }
      } catch (SocketTimeoutException waitsForRequest) {
        // It listens.
      }
    } catch (IOException e) {
      throw new IOException(node + " does not listen: " + e.getMessage(), e);
    }
  }

  /** Says which step of a node's latest start has not succeeded; empty if all have. */
  @Override
  public String lastExchange() {
    return unfinished().orElse("");
  }

  @Override
  public void close() {
    closed = true;
    file.setup().close();
  }
}
