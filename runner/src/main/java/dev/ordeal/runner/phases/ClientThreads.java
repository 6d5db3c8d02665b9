package dev.ordeal.runner.phases;

import dev.ordeal.environments.Deployment;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.runner.clients.WorkloadClients;
import dev.ordeal.targetapi.file.TargetFile;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import dev.ordeal.workload.Context;
import dev.ordeal.workload.Generator;
import dev.ordeal.workload.Step;
import dev.ordeal.workload.Workload;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Drives the clients of a trial: takes operations from the generator, invokes them and records
 * their outcomes.
 *
 * <p>Each thread runs one process and talks to one node. An operation that times out is {@code
 * info}: its process is never used again, its client is closed and a late answer is ignored.
 */
public final class ClientThreads {
  /** The delay before asking a generator again that asked for a time in the past. */
  private static final long AGAIN_NANOS = 1_000_000L;

  /** One client thread and its pending operation. */
  private static final class Slot {
    private final int thread;
    private String node;
    private int process;
    private Client client;
    private Operation current;
    private long invocation;
    private Scheduler.Timer timer;
    private Consumer<Completion> afterwards = outcome -> {};

    private Slot(int thread, String node) {
      this.thread = thread;
      this.node = node;
      this.process = thread;
    }
  }

  private final Scheduler scheduler;
  private final Recorder recorder;
  private final Deployment deployment;
  private final ProgramStarts programs;
  private final UnaryOperator<Client> adapter;
  private final ToLongFunction<String> timeoutNanos;
  private final List<Slot> slots = new ArrayList<>();
  private final Set<String> keys = new LinkedHashSet<>();

  /** The process of each thread, as generators see it. */
  private final int[] processes;

  private final BitSet free;

  /** The latest context for generators; null when it is outdated. */
  private Context known;

  private Generator generator;
  private Generator finalGenerator;
  private Runnable whenDone;
  private boolean asking;
  private long invocations;
  private Scheduler.Timer wake;
  private boolean closed;
  private boolean finishing;

  /** The nodes among which the final phase looks for the leader; none if every node serves. */
  private List<String> mayLead = List.of();

  private Optional<String> lastServer = Optional.empty();

  /** The operations of the final phase without a successful answer, by function and key. */
  private final Map<String, String> unanswered = new LinkedHashMap<>();

  /** Creates the plan's client threads; none if the cluster has no nodes yet, as that of a test. */
  public ClientThreads(
      Scheduler scheduler,
      Recorder recorder,
      Deployment deployment,
      TrialPlan plan,
      Workload workload,
      ProgramStarts programs) {
    this.programs = programs;
    this.scheduler = scheduler;
    this.recorder = recorder;
    this.deployment = deployment;
    this.adapter = client -> WorkloadClients.of(plan.target(), workload, client);
    this.timeoutNanos =
        function -> workload.timeouts().getOrDefault(function, plan.clientTimeout()).toNanos();
    this.generator = workload.generator();
    this.finalGenerator = workload.finalGenerator();
    List<String> nodes = firstNodes(plan, deployment);
    int threads = nodes.size();
    for (int thread = 0; thread < threads; thread++) {
      Slot slot = new Slot(thread, nodes.get(thread));
      slot.client = programs.take(thread).map(adapter).orElse(null);
      slots.add(slot);
    }
    this.processes = IntStream.range(0, threads).toArray();
    this.free = new BitSet(threads);
    free.set(0, threads);
  }

  /** Starts the generator; runs {@code done} once it is done and no operation is pending. */
  public void begin(Runnable done) {
    whenDone = done;
    asking = true;
    pump();
  }

  /** Stops the generator; runs {@code done} once no operation is pending. */
  void stop(Runnable done) {
    whenDone = done;
    asking = false;
    pump();
  }

  /**
   * Continues with the final generator on these nodes only; runs {@code done} once it is done.
   * Threads of other nodes continue with new processes on these nodes.
   */
  void finish(List<String> healed, Runnable done) {
    for (int thread = 0; thread < slots.size(); thread++) {
      Slot slot = slots.get(thread);
      if (!healed.contains(slot.node)) {
        renew(slot, healed.get(thread % healed.size()));
      }
    }
    generator = finalGenerator;
    finishing = true;
    begin(done);
  }

  /** Does the same where only the leader serves: a thread moves on if its node does not answer. */
  void finishAtLeader(List<String> healed, Runnable done) {
    mayLead = healed;
    finish(lastServer.filter(healed::contains).map(List::of).orElse(healed), done);
  }

  /** Returns a thread of this node that has no operation pending. */
  public OptionalInt freeThread(String node) {
    return free.stream().filter(thread -> slots.get(thread).node.equals(node)).findFirst();
  }

  /** Takes the generator's next operation for a free thread of a node, if it has one now. */
  public Optional<Step.Emit> draw(String node) {
    BitSet own = new BitSet();
    free.stream().filter(thread -> slots.get(thread).node.equals(node)).forEach(own::set);
    Step step = generator.next(new Context(recorder.now(), processes, own));
    if (step instanceof Step.Emit emit) {
      generator = emit.rest();
      return Optional.of(emit);
    }
    if (step instanceof Step.Later later) {
      generator = later.rest();
    }
    return Optional.empty();
  }

  /** Invokes one operation in a free thread, while the generator is not running. */
  public void invoke(int thread, Operation operation, Consumer<Completion> afterwards) {
    slots.get(thread).afterwards = afterwards;
    invoke(slots.get(thread), operation);
  }

  /** Returns the keys of all operations so far, including null if an operation had none. */
  Set<String> keys() {
    return Collections.unmodifiableSet(keys);
  }

  /** Returns the operations of the final phase that never succeeded, in words. */
  List<String> unanswered() {
    return List.copyOf(unanswered.values());
  }

  /** Closes every client and stops recording; pending operations stay open in the history. */
  public void close() {
    closed = true;
    whenDone = null;
    asking = false;
    slots.forEach(ClientThreads::closeClient);
  }

  private void pump() {
    if (wake != null) {
      wake.cancel();
      wake = null;
    }
    while (asking) {
      Context asked = context();
      Step step = generator.next(asked);
      if (step instanceof Step.Emit emit) {
        generator = emit.rest();
        invoke(slots.get(emit.thread()), emit.operation());
      } else if (step instanceof Step.Later later) {
        generator = later.rest();
        if (later.atNanos() != Step.Later.WHEN_SOMETHING_COMPLETES) {
          wake = scheduler.schedule(askAgainAt(later.atNanos(), asked.now()), this::pump);
        }
        return;
      } else {
        asking = false;
      }
    }
    if (whenDone != null && free.cardinality() == slots.size()) {
      Runnable done = whenDone;
      whenDone = null;
      done.run();
    }
  }

  /** A time in the past would be due again immediately and starve all other tasks. */
  private long askAgainAt(long atNanos, long now) {
    return recorder.schedulerTime(atNanos > now ? atNanos : now + AGAIN_NANOS);
  }

  private Context context() {
    long now = recorder.now();
    known = known == null ? new Context(now, processes, free) : known.at(now);
    return known;
  }

  private void setFree(Slot slot, boolean isFree) {
    free.set(slot.thread, isFree);
    known = null;
  }

  /** Returns the node at which each thread begins; none if no node serves clients. */
  static List<String> firstNodes(TrialPlan plan, Deployment deployment) {
    List<String> nodes = RoleTarget.servingClients(plan.target(), deployment.cluster().nodes());
    return IntStream.range(0, nodes.isEmpty() ? 0 : plan.clients())
        .mapToObj(thread -> nodes.get(thread % nodes.size()))
        .toList();
  }

  /** The pending operation may still take effect, so its process must not be used again. */
  private void renew(Slot slot, String node) {
    closeClient(slot);
    slot.node = node;
    slot.process += slots.size();
    processes[slot.thread] = slot.process;
    known = null;
    if (programs.pauseNanos() > 0) {
      startProgram(slot);
    }
  }

  /** The thread takes no operation until its new program has had the time to start. */
  private void startProgram(Slot slot) {
    Client client = deployment.client(slot.process, slot.node);
    client.invoke(TargetFile.START_PROGRAM);
    slot.client = adapter.apply(client);
    setFree(slot, false);
    int process = slot.process;
    scheduler.schedule(
        scheduler.now() + programs.pauseNanos(),
        () -> {
          if (!closed && slot.process == process && slot.current == null) {
            setFree(slot, true);
            pump();
          }
        });
  }

  private void invoke(Slot slot, Operation operation) {
    if (slot.client == null) {
      slot.client = adapter.apply(deployment.client(slot.process, slot.node));
    }
    keys.add(operation.key());
    slot.current = operation;
    setFree(slot, false);
    long invocation = ++invocations;
    slot.invocation = invocation;
    record(slot, EventType.INVOKE, operation, null);
    slot.timer =
        scheduler.schedule(
            scheduler.now() + timeoutNanos.applyAsLong(operation.f()),
            () -> complete(slot, invocation, Completion.info(operation.value(), "time-out")));
    slot.client
        .invoke(operation)
        .whenComplete((completion, failure) -> {
          Completion outcome =
              failure == null
                  ? completion
                  : Completion.info(operation.value(), "client failed: " + failure);
          scheduler.execute(() -> complete(slot, invocation, outcome));
        });
  }

  private void complete(Slot slot, long invocation, Completion completion) {
    if (closed || slot.invocation != invocation || slot.current == null) {
      return;
    }
    slot.timer.cancel();
    Operation result = slot.current.withValue(completion.value());
    slot.current = null;
    setFree(slot, true);
    record(slot, completion.type(), result, completion.error());
    if (completion.type() == EventType.OK) {
      lastServer = Optional.of(slot.node);
    } else if (!mayLead.isEmpty()) {
      renew(slot, mayLead.get((mayLead.indexOf(slot.node) + 1) % mayLead.size()));
    } else if (completion.type() == EventType.INFO) {
      renew(slot, slot.node);
    }
    Consumer<Completion> afterwards = slot.afterwards;
    slot.afterwards = outcome -> {};
    afterwards.accept(completion);
    pump();
  }

  private void record(Slot slot, EventType type, Operation operation, String error) {
    Event event = recorder.record(slot.process, type, operation, slot.node, error);
    if (finishing) {
      String asked = operation.f() + " " + operation.key();
      if (type == EventType.OK) {
        unanswered.remove(asked);
      } else {
        unanswered.put(asked, asked + " at " + slot.node + (error == null ? "" : ": " + error));
      }
    }
    Context context = context();
    generator = generator.update(context, event);
    finalGenerator = finalGenerator.update(context, event);
  }

  private static void closeClient(Slot slot) {
    if (slot.client != null) {
      slot.client.close();
      slot.client = null;
    }
  }
}
