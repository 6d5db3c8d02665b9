package dev.ordeal.runner.phases;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.targetapi.file.TargetFile;
import dev.ordeal.workload.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Starts the client programs of a target file before their clock runs, so that a slow start is not
 * taken for the system's time-out. Two reads on the idle cluster measure how long a start takes.
 * Later a read could hang in a fault, so a new program just gets twice that time.
 */
public final class ProgramStarts {
  private static final Operation READ = new Operation("read", "warm-up", null);
  private static final long LIMIT_NANOS = 15_000_000_000L;

  private final Scheduler scheduler;
  private final Deployment deployment;
  private final TrialPlan plan;
  private final Map<Integer, Client> started = new TreeMap<>();
  private final Set<Integer> unanswered = new TreeSet<>();
  private long startNanos;
  private OptionalLong quickestRead = OptionalLong.empty();
  private boolean closed;

  public ProgramStarts(Deployment deployment, TrialPlan plan) {
    this.scheduler = deployment.loop();
    this.deployment = deployment;
    this.plan = plan;
  }

  /** Starts the program of each client thread, if the target has such clients. */
  public void begin(Runnable then) {
    if (!TargetFile.hasClientPrograms(plan.target())
        || !plan.target().functions().contains(READ.f())) {
      then.run();
    } else if (deployment instanceof SimulatedPrograms) {
      // A simulated start is costly, and takes no time unless the program waits for something.
      start(0, 1, () -> start(1, pauseNanos() > 0 ? plan.clients() : 1, then));
    } else {
      start(0, plan.clients(), then);
    }
  }

  private void start(int from, int to, Runnable then) {
    List<String> nodes = ClientThreads.firstNodes(plan, deployment);
    CompletableFuture<Void> all =
        CompletableFuture.allOf(
            IntStream.range(from, to)
                .mapToObj(thread -> start(thread, nodes.get(thread)))
                .toArray(CompletableFuture<?>[]::new));
    Scheduler.Timer limit =
        scheduler.schedule(scheduler.now() + LIMIT_NANOS, () -> all.complete(null));
    var _ =
        all.thenRun(() ->
            scheduler.execute(() -> {
              limit.cancel();
              closeUnanswered();
              if (!closed) {
                then.run();
              }
            }));
  }

  private CompletableFuture<Void> start(int thread, String node) {
    Client client = deployment.client(thread, node);
    started.put(thread, client);
    unanswered.add(thread);
    return read(client)
        .thenCompose(first ->
            read(client)
                .thenAccept(second -> {
                  if (unanswered.remove(thread)) {
                    startNanos = Math.max(startNanos, first.nanos() - second.nanos());
                    if (second.isOk() && second.nanos() < quickestRead.orElse(Long.MAX_VALUE)) {
                      quickestRead = OptionalLong.of(second.nanos());
                    }
                  }
                }));
  }

  private record Read(boolean isOk, long nanos) {}

  /** Completes in the scheduler's thread. */
  private CompletableFuture<Read> read(Client client) {
    long began = scheduler.now();
    return client
        .invoke(READ)
        .handleAsync(
            (done, failure) ->
                new Read(failure == null && done.type() == EventType.OK, scheduler.now() - began),
            scheduler::execute)
        .toCompletableFuture();
  }

  private void closeUnanswered() {
    unanswered.forEach(thread -> take(thread).ifPresent(Client::close));
    unanswered.clear();
  }

  /** Hands over the client of a thread's first process, if that has been started. */
  Optional<Client> take(int thread) {
    return Optional.ofNullable(started.remove(thread));
  }

  /** Returns how long a new program gets to start; zero if its start takes no time to speak of. */
  long pauseNanos() {
    return startNanos > plan.clientTimeout().toNanos() / 20 ? 2 * startNanos : 0;
  }

  /** Returns a doubt if no answer can come in time, even without a fault. */
  public Optional<Doubt> doubt() {
    return quickestRead.stream()
        .filter(nanos -> nanos > plan.clientTimeout().toNanos())
        .mapToObj(nanos ->
            new Doubt(
                Doubt.Kind.SLOW_CLIENT,
                "The client program cannot keep up: its quickest read on the idle cluster took %s, which is over the --client-timeout."
                    .formatted(Phrases.duration(nanos))))
        .findFirst();
  }

  /** Says how the programs have lowered the load. */
  public List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    if (startNanos > plan.clientTimeout().toNanos()) {
      remarks.add(
          "the client program takes %s to start, so a client pauses for twice as long after each unknown outcome"
              .formatted(Phrases.duration(startNanos)));
    }
    quickestRead.stream()
        .filter(nanos -> nanos * plan.rate() > plan.clients() * 1e9 && doubt().isEmpty())
        .forEach(nanos ->
            remarks.add(
                "the client programs cannot keep up with the --rate: their quickest read on the idle cluster took "
                    + Phrases.duration(nanos)));
    return remarks;
  }

  public void close() {
    closed = true;
    started.values().forEach(Client::close);
    started.clear();
  }
}
