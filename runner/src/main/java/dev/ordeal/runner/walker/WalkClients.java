package dev.ordeal.runner.walker;

import dev.ordeal.check.Linearizability;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.runner.phases.ClientThreads;
import dev.ordeal.workload.Completion;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.Step;
import dev.ordeal.workload.WatchWorkload;
import dev.ordeal.workload.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The operations of a walk, for any workload: its next change, and reads of the last changes. */
final class WalkClients {
  /** Reads concern the last changes that happened, and the last since then that may have. */
  private static final int UNCERTAIN = 2;

  private static final int CERTAIN = 2;

  /** A workload that draws no change in so many operations has none to make. */
  private static final int DRAWS_MAX = 20;

  /** Operations that always store a value. Any other operation might delete the key. */
  private static final Set<String> FILLING = Set.of("write", "cas", "put", "append");

  /** Beyond the keys of any walk. Some clients parse the number of a key. */
  private static final int FIRST_BULK_KEY = 1_000_000;

  /** Beyond the values that a walk's other writes use. */
  private static final long FIRST_OVERWRITE = 1_000_000;

  private static final String DEQUEUE = "dequeue";

  /** Deleted data goes wrong when files fill up and are rewritten, which takes more writes. */
  private static final int WRITES_WITH_DELETIONS = 4;

  /** An operation that can be tried at any node. */
  interface Request {
    /** Sends it and tells its outcome; returns false if the node has no free client. */
    boolean send(String node, Consumer<EventType> outcome);
  }

  private final ClientThreads clients;
  private final Optional<String> reading;
  private final List<Operation> uncertain = new ArrayList<>();
  private final List<Operation> certain = new ArrayList<>();

  /** How many of the certain changes each node has been asked for. */
  private final Map<String, Integer> shown = new HashMap<>();

  /** For each node, the reads of acknowledged changes whose latest answer missed them. */
  private final Map<String, Set<Operation>> missing = new HashMap<>();

  /** The uncertain changes that came before the last certain one. */
  private List<Operation> overtaken = List.of();

  /** Whether it is a violation if a read misses an acknowledged change. */
  private boolean missIsWrong;

  private boolean hasSeenWrongAnswer;

  private final boolean isQueue;
  private final Set<String> servers = new HashSet<>();

  /** The node at which the last operation succeeded, if that was in the present step. */
  private Optional<String> lastServer = Optional.empty();

  private boolean isFaultPending;

  /** Whether the workload deletes registers, so that an empty read can be right. */
  private final boolean deletes;

  private final boolean watches;
  private final PossibleValues values = new PossibleValues();
  private boolean hasBegun;
  private boolean isEnding;
  private long otherWrites;
  private long overwrites;
  private final boolean isOfRegisters;
  private final boolean keepsSessions;

  /** Since when the walk has asked for a write that no node has taken. */
  private OptionalLong askedNanos = OptionalLong.empty();

  WalkClients(ClientThreads clients, Workload workload) {
    this.isOfRegisters = workload.name().equals(RegisterWorkload.NAME);
    this.deletes = isOfRegisters && workload.functions().contains("delete");
    this.clients = clients;
    this.watches = workload.name().equals(WatchWorkload.NAME);
    this.isQueue = workload.functions().containsAll(List.of("enqueue", DEQUEUE));
    this.reading = Stream.of("read", "get").filter(workload.functions()::contains).findFirst();
    List<String> checkers = List.of(workload.checker().name().split("\\+"));
    this.keepsSessions = checkers.contains("sessions");
    this.missIsWrong =
        workload.checker() instanceof Linearizability || checkers.contains("regular");
  }

  /** Returns whether a read has missed an acknowledged write. Other anomalies need the checker. */
  boolean hasSeenWrongAnswer() {
    return hasSeenWrongAnswer;
  }

  int writesPerRound() {
    return deletes ? WRITES_WITH_DELETIONS : 1;
  }

  /** Notes that the last step is over. */
  void end() {
    isEnding = true;
  }

  boolean canRead() {
    return reading.isPresent();
  }

  /** Returns whether the workload has requests that a working system never refuses. */
  boolean isNeverRefused() {
    return canRead() || isQueue || watches;
  }

  /** Begins a step; {@code faultPending} says whether a trap may interrupt it. */
  void beginStep(boolean faultPending) {
    lastServer = Optional.empty();
    isFaultPending = faultPending;
    hasBegun = true;
  }

  boolean hasServed(String node) {
    return servers.contains(node);
  }

  boolean hasJustServed(String node) {
    return lastServer.equals(Optional.of(node));
  }

  private Consumer<EventType> noting(String node, Consumer<EventType> then) {
    return outcome -> {
      lastServer = Optional.of(node).filter(any -> outcome == EventType.OK);
      lastServer.ifPresent(servers::add);
      then.accept(outcome);
    };
  }

  /** Returns the request for the workload's next change; each try draws another. */
  Request change() {
    return drawn(this::isSkipped);
  }

  private Request drawn(BiPredicate<Step.Emit, String> isSkipped) {
    return (node, outcome) -> {
      if (clients.freeThread(node).isEmpty()) {
        return false;
      }
      if (deletes && (isEnding || !hasBegun)) {
        // A write that no step names must neither cause a failure nor hide one.

        return change(new Operation("write", "other", ++otherWrites)).send(node, outcome);
      }
      Optional<Step.Emit> drawn = draw(node, isSkipped);
      // If the workload has no operation for this node, no answer is expected.
      Consumer<EventType> then = noting(node, outcome);
      drawn.ifPresentOrElse(
          emit -> invoke(threadOf(emit, node), emit.operation(), then),
          () -> then.accept(EventType.OK));
      return true;
    };
  }

  /** Session guarantees show only if the client that reads at a node has also written there. */
  private int threadOf(Step.Emit emit, String node) {
    return keepsSessions ? clients.freeThread(node).orElseThrow() : emit.thread();
  }

  private Optional<Step.Emit> draw(String node, BiPredicate<Step.Emit, String> isSkipped) {
    Optional<Step.Emit> drawn = clients.draw(node);
    for (int i = 0; i < DRAWS_MAX && drawn.isPresent() && isSkipped.test(drawn.get(), node); i++) {
      drawn = clients.draw(node);
    }
    return drawn;
  }

  /**
   * Returns the request for one of very many changes. Registers get them on a few keys, since every
   * key is read at every node.
   */
  Request bulkChange() {
    return (node, outcome) -> {
      OptionalInt thread = clients.freeThread(node);
      if (thread.isPresent() && isOfRegisters) {
        return change(
                new Operation("write", "k" + (FIRST_BULK_KEY + thread.getAsInt()), ++otherWrites))
            .send(node, outcome);
      }
      Optional<Step.Emit> drawn = thread.isEmpty() ? Optional.empty() : draw(node, this::isSkipped);
      drawn.ifPresent(emit -> invoke(emit.thread(), emit.operation(), noting(node, outcome)));
      return drawn.isPresent();
    };
  }

  /** Returns a write to the register that was last written, unless the workload deletes. */
  Optional<Operation> overwrite() {
    if (!isOfRegisters || deletes || certain.isEmpty()) {
      return Optional.empty();
    }
    Operation last = certain.get(certain.size() - 1);
    return Optional.of(new Operation("write", last.key(), FIRST_OVERWRITE + ++overwrites));
  }

  void awaitWrite(long nowNanos) {
    if (isNeverRefused() && askedNanos.isEmpty()) {
      askedNanos = OptionalLong.of(nowNanos);
    }
  }

  boolean awaitsWriteSince(long nanos) {
    return askedNanos.isPresent() && askedNanos.getAsLong() <= nanos;
  }

  /** Returns the request for a given change. */
  Request change(Operation operation) {
    return (node, outcome) -> {
      OptionalInt thread = clients.freeThread(node);
      thread.ifPresent(free -> invoke(free, operation, noting(node, outcome)));
      return thread.isPresent();
    };
  }

  /**
   * A dequeue that times out may have taken any element, and could hide a loss. So it is only sent
   * to a node that is almost certain to answer.
   */
  private boolean isSkipped(Step.Emit emit, String node) {
    String function = emit.operation().f();
    return reading.equals(Optional.of(function))
        || (watches && function.equals(WatchWorkload.NAME))
        || (isQueue && function.equals(DEQUEUE) && (isFaultPending || !hasJustServed(node)));
  }

  private void invoke(int thread, Operation operation, Consumer<EventType> then) {
    Optional<Operation> read = reading.map(f -> new Operation(f, operation.key(), null));
    read.ifPresent(uncertain::add);
    missIsWrong &= deletes || (operation.value() != null && FILLING.contains(operation.f()));
    Consumer<EventType> noted = deletes ? values.change(operation) : outcome -> {};
    clients.invoke(
        thread,
        operation,
        completion -> {
          EventType outcome = completion.type();
          noted.accept(outcome);
          if (outcome != EventType.INFO) {
            read.ifPresent(uncertain::remove);
          }
          if (outcome == EventType.OK) {
            askedNanos = OptionalLong.empty();
            read.ifPresent(certain::add);
            uncertain.removeAll(overtaken);
            overtaken = List.copyOf(uncertain);
          }
          if (outcome == EventType.FAIL && operation.f().equals("cas") && canRead()) {
            // The generator must learn the value, or every later cas would expect the wrong one.
            clients.invoke(thread, read.orElseThrow(), seen -> then.accept(outcome));
          } else {
            then.accept(outcome);
          }
        });
  }

  /** Returns reads of the last changes, the newest certain one first. */
  List<Request> lastReads() {
    return reads(CERTAIN, UNCERTAIN);
  }

  /**
   * Returns {@link #lastReads}, and reads of all earlier changes that this node has not shown yet.
   * A node that has caught up can lack changes in the middle.
   */
  List<Request> missedReads(String node) {
    if (deletes) {
      return allReads(); // An old value can return at any restart, and the next write hides it.
    }
    return reads(Math.max(CERTAIN, certain.size() - shown.getOrDefault(node, 0)), UNCERTAIN);
  }

  /** Notes that a node has answered its {@link #missedReads}. */
  void hasShownAll(String node) {
    shown.put(node, certain.size());
  }

  /** Returns reads of all acknowledged changes, and of the last uncertain changes. */
  List<Request> allReads() {
    return reads(certain.size(), UNCERTAIN);
  }

  /** Returns reads of the acknowledged changes that this node lacked when it was last asked. */
  List<Request> missingReads(String node) {
    return missing.getOrDefault(node, Set.of()).stream().map(this::read).toList();
  }

  private List<Request> reads(int ofCertain, int ofUncertain) {
    if (watches) {
      Request watch = drawn((emit, node) -> !emit.operation().f().equals(WatchWorkload.NAME));
      return List.of(watch, watch);
    }
    if (reading.isEmpty()) {
      // A workload without reads sees the stored value in the results of its changes.
      return List.of(change(), change());
    }
    Set<Operation> reads = new LinkedHashSet<>();
    for (int i = certain.size() - 1; i >= Math.max(0, certain.size() - ofCertain); i--) {
      reads.add(certain.get(i));
    }
    reads.addAll(uncertain.subList(Math.max(0, uncertain.size() - ofUncertain), uncertain.size()));
    return reads.stream().map(this::read).toList();
  }

  private Request read(Operation read) {
    return (node, outcome) -> {
      OptionalInt thread = clients.freeThread(node);
      boolean isWritten = certain.contains(read);
      Predicate<Object> isOutdated = values.read(read.key());
      Consumer<Completion> then =
          completion -> {
            if (completion.type() == EventType.OK) {
              boolean misses =
                  deletes
                      ? isOutdated.test(completion.value())
                      : completion.value() == null && certain.contains(read);
              note(node, read, misses);
              hasSeenWrongAnswer |= missIsWrong && isWritten && misses;
            }
            noting(node, outcome).accept(completion.type());
          };
      thread.ifPresent(free -> clients.invoke(free, read, then));
      return thread.isPresent();
    };
  }

  private void note(String node, Operation read, boolean misses) {
    Set<Operation> own = missing.computeIfAbsent(node, any -> new LinkedHashSet<>());
    if (misses) {
      own.add(read);
    } else {
      own.remove(read);
    }
  }
}
