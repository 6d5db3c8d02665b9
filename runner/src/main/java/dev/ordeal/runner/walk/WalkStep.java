package dev.ordeal.runner.walk;

import dev.ordeal.harness.target.PodFault;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.report.search.CallFault;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** One step of a walk. It begins when the step before it has ended. */
public sealed interface WalkStep {
  /** Returns the nodes that the step acts on. */
  List<String> nodes();

  /** Returns the same step for other nodes. */
  WalkStep with(List<String> others);

  /** Returns the fault that it needs, as on the command line. */
  default Optional<String> fault() {
    return Optional.empty();
  }

  /** Returns what it does, without its trigger and its length. */
  default WalkStep action() {
    return this;
  }

  /** Returns whether only simulated Java programs can take it. */
  default boolean needsJavaPrograms() {
    return this instanceof AtEvent
        || this instanceof PauseClients
        || action() instanceof Reset
        || (action() instanceof Out out && out.way() == Way.VANISH)
        || (this instanceof Scheduled line
            && line.trigger().filter(Trigger.AtEvent.class::isInstance).isPresent());
  }

  /**
   * Returns whether only the containers of a Compose file with tests or test commands can take it.
   */
  default boolean needsContainers() {
    return this instanceof Move || this instanceof FailDns;
  }

  /** Returns whether it is a fault of the stack as a whole, and not of a node. */
  default boolean hitsNoNode() {
    return this instanceof Act || this instanceof RefuseHost || this instanceof JumpClocks;
  }

  /** Returns whether it starts the stack, and so can only be the first step. */
  default boolean startsStack() {
    return this instanceof InterruptStart
        || (this instanceof BreakCall broken && broken.call().when() == Call.When.AT_FIRST_USE);
  }

  /** Returns whether clients take it. */
  default boolean isOfClients() {
    return this instanceof Write
        || this instanceof Change
        || this instanceof Load
        || this instanceof Read
        || this instanceof AwaitRead
        || this instanceof Send;
  }

  /** A way to take a node out. */
  enum Way {
    KILL("kill", "kill"),
    POWER("power", "power"),
    CUT("cut", "partition"),
    PAUSE("pause", "pause"),
    FULL("fill-disk", "disk:full"),
    EIO("fail-fsync", "disk:eio"),
    /** A kill of which no peer hears. No walk draws it. */
    VANISH("vanish", "vanish");

    final String word;
    final String fault;

    Way(String word, String fault) {
      this.word = word;
      this.fault = fault;
    }

    /**
     * Returns whether this is a disk fault: the process keeps running until it uses its disk, and
     * then handles the error in its own way.
     */
    public boolean isOfDisk() {
      return this == FULL || this == EIO;
    }

    /** Returns its fault, as on the command line. */
    public String fault() {
      return fault;
    }
  }

  /** A part of a node that can be slow. */
  enum Part {
    DISK("slow-disk", "disk:slow", 500_000_000L),
    LINKS("delay", "delay", 1_500_000_000L);
    final String word;
    final String fault;
    final long usualNanos;

    Part(String word, String fault, long usualNanos) {
      this.usualNanos = usualNanos;
      this.word = word;
      this.fault = fault;
    }
  }

  /** Takes nodes out; one that is cut off reaches no other node, but its clients reach it. */
  record Out(Way way, List<String> nodes) implements WalkStep {
    @Override
    public Out with(List<String> others) {
      return new Out(way, others);
    }

    @Override
    public Optional<String> fault() {
      return Optional.of((way == Way.VANISH ? Way.KILL : way).fault);
    }
  }

  /** Brings nodes back without waiting for them; one whose disk has failed is restarted. */
  record Back(List<String> nodes) implements WalkStep {
    @Override
    public Back with(List<String> others) {
      return new Back(others);
    }
  }

  /**
   * Tries the workload's next changes at these nodes in turn, until one succeeds. If they are out,
   * or no majority is in, it sends one and does not wait.
   */
  record Write(List<String> nodes) implements WalkStep {
    @Override
    public Write with(List<String> others) {
      return new Write(others);
    }
  }

  /**
   * Waits as {@link Write} does. Then all clients of these nodes write at once, {@code count} times
   * in all.
   */
  record Load(List<String> nodes, int count) implements WalkStep {
    @Override
    public Load with(List<String> others) {
      return new Load(others, count);
    }
  }

  /** Writes or deletes a given register, and waits as {@link Write} does. */
  record Change(List<String> nodes, Operation operation) implements WalkStep {
    @Override
    public Change with(List<String> others) {
      return new Change(others, operation);
    }
  }

  /** Reads the last writes at each of these nodes, and waits as {@link Write} does. */
  record Read(List<String> nodes) implements WalkStep {
    @Override
    public Read with(List<String> others) {
      return new Read(others);
    }
  }

  /**
   * Asks these nodes for the last write in quick succession, until one answers. So a new leader
   * gets a read in its first moments, which the pauses between the tries of a {@link Read} miss.
   */
  record AwaitRead(List<String> nodes) implements WalkStep {
    static final String WORD = "await-read";

    @Override
    public AwaitRead with(List<String> others) {
      return new AwaitRead(others);
    }
  }

  /** Sends one write, or one read of the last write, to each of these nodes, and does not wait. */
  record Send(boolean writes, List<String> nodes) implements WalkStep {
    @Override
    public Send with(List<String> others) {
      return new Send(writes, others);
    }
  }

  /** Starts a test command, and may wait for its end. */
  record Run(TestCommand command, boolean waits) implements WalkStep {
    @Override
    public List<String> nodes() {
      return List.of();
    }

    @Override
    public Run with(List<String> others) {
      return this;
    }
  }

  /** A step of the ordinary tests of a Compose file. */
  sealed interface OfSuite extends Pinned {}

  /** Starts the ordinary tests of a Compose file, and may wait for their end. They may fail. */
  record RunSuite(boolean waits) implements OfSuite {}

  /** Waits until the stack has recovered from the faults so far. */
  record AwaitSuite() implements OfSuite {}

  /**
   * Runs the tests at least this often and this long, beside at least this many items. Every run
   * must pass.
   */
  record WatchSuite(int runs, long nanos, int items) implements OfSuite {
    /** The same watch as after a fault. */
    public static final WatchSuite USUAL = new WatchSuite(0, 0, 0);

    public boolean covers(WatchSuite other) {
      return runs >= other.runs && nanos >= other.nanos && items >= other.items;
    }

    public WatchSuite plus(WatchSuite other) {
      return new WatchSuite(runs + other.runs, nanos + other.nanos, items + other.items);
    }
  }

  /** Stops the stack, expects the tests to fail, and ends the trial. */
  record FailSuite() implements OfSuite {}

  /**
   * Starts the stack, kills a service or job at one of its calls, starts it again, and waits until
   * the tests pass. It can only be the first step.
   *
   * @param call its number among the calls to the services that it depends on, from 1
   */
  record InterruptStart(String service, int call) implements OfSuite {
    public static final String WORD = "interrupt-start";
  }

  /** Runs the command that the user has given this name, and waits for its end. */
  record Act(String name) implements OfSuite {
    public static final String WORD = ActionFault.FAMILY;
  }

  /** Refuses the connections to a host outside of the stack, until a {@link Fast}. */
  record RefuseHost(String address) implements OfSuite {
    public static final String WORD = "refuse";
  }

  /** Moves the clocks of all simulated containers ahead at once. */
  record JumpClocks(long nanos) implements OfSuite {
    public static final String WORD = "jump-clocks";
  }

  /** A step that needs the calls between the services of a stack, and so Docker. */
  sealed interface OfCalls extends OfSuite {}

  /** A step that does something to one of those calls. */
  sealed interface AtCall extends OfCalls {
    Call call();
  }

  /** Runs the tests a few times to see which calls they cause, unless that is known. */
  record LearnCalls() implements OfCalls {}

  /** Restarts a service, to see which calls it makes only once. */
  record LearnStart(String service) implements OfCalls {}

  /**
   * Runs the tests, and breaks one of their calls in each run.
   *
   * @param position the place of the call among all of its request. If the call does not come by
   *     its name, the next run breaks the one there, since a prepared statement has its words only
   *     once
   * @param runs 0 to break the call only in a request that is sent again, between two runs
   * @param resends how often the call's request is then sent again, into the same fault
   */
  record BreakCall(CallFault way, Call call, OptionalInt position, int runs, int resends)
      implements AtCall {
    /** The name of its fault in a history. */
    public static final String FAMILY = "broken-call";

    /** Returns whether it kills its caller, after the call or so as to have it made again. */
    public boolean restartsCaller() {
      return way == CallFault.KILL_CALLER || call.when() == Call.When.AFTER_START;
    }

    /** Returns the service whose fault it is. */
    public String victim() {
      return way == CallFault.KILL_CALLER ? call.caller() : call.dependency();
    }
  }

  /**
   * Runs the tests, and sends a copy of one of their requests just before it. That copy waits for
   * the reply to one of its calls while the tests go on.
   *
   * @param call names the request that is copied, and the call whose reply is held
   * @param until the request after whose answer the copy goes on: its original, or a later one
   * @param isLate whether the copy is sent only just before that later one
   * @param isOfAnotherUser whether a second user sends the copy, for the same record
   */
  record Overlap(Call call, Call.Request until, boolean isLate, boolean isOfAnotherUser)
      implements AtCall {
    /** Creates one whose copy has the same bytes as its original. */
    public Overlap(Call call, Call.Request until, boolean isLate) {
      this(call, until, isLate, /* isOfAnotherUser= */ false);
    }

    /** Its word in a scenario, and the name of its fault in a history. */
    public static final String WORD = "overlap";

    public Call.Request request() {
      return call.request().orElseThrow();
    }

    /** Returns the request just before which the copy is sent. */
    public Call.Request from() {
      return isLate ? until : request();
    }

    /** Returns whether the copy overlaps only its original. */
    public boolean isTwin() {
      return until.equals(request());
    }
  }

  /** Restarts containers gracefully, each with a new address. */
  record Move(List<String> nodes) implements WalkStep {
    public static final String WORD = "move";

    @Override
    public Move with(List<String> others) {
      return new Move(others);
    }
  }

  /**
   * Stops containers gracefully one after the other, and starts a new one with the volumes of each.
   */
  record Recreate(List<String> nodes) implements WalkStep {
    public static final String WORD = "recreate";

    @Override
    public Recreate with(List<String> others) {
      return new Recreate(others);
    }
  }

  /** Injects a fault into the pods of services, one after the other. */
  record OfPods(PodFault kind, List<String> nodes) implements WalkStep {
    @Override
    public OfPods with(List<String> others) {
      return new OfPods(kind, others);
    }
  }

  /** Drops the DNS queries of containers, until a {@link Fast}. */
  record FailDns(List<String> nodes) implements WalkStep {
    public static final String WORD = "fail-dns";

    @Override
    public FailDns with(List<String> others) {
      return new FailDns(others);
    }
  }

  /** Makes each fsync of these nodes, or each of their messages, take this long. */
  record Slow(Part part, List<String> nodes, long nanos) implements WalkStep {
    @Override
    public Slow with(List<String> others) {
      return new Slow(part, others, nanos);
    }

    @Override
    public Optional<String> fault() {
      return Optional.of(part.fault);
    }
  }

  /** Ends all that is slow, and all faults of {@link Inject}. */
  record Fast() implements WalkStep {
    @Override
    public List<String> nodes() {
      return List.of();
    }

    @Override
    public Fast with(List<String> others) {
      return this;
    }
  }

  /** Lets time pass. */
  record Wait(long nanos) implements WalkStep {
    @Override
    public List<String> nodes() {
      return List.of();
    }

    @Override
    public Wait with(List<String> others) {
      return this;
    }
  }

  /**
   * Waits until one of these idle nodes forces a file or logs a line, as in an election. Unlike a
   * {@link Wait}, it still ends at the right moment when earlier steps are removed. Only simulated
   * Java programs report such events.
   */
  record AwaitElection(List<String> nodes) implements WalkStep {
    @Override
    public AwaitElection with(List<String> others) {
      return new AwaitElection(others);
    }
  }

  /**
   * Stops all clients of a simulated Java program for {@code nanos}, as a garbage collection can.
   */
  record PauseClients(long nanos) implements WalkStep {
    @Override
    public List<String> nodes() {
      return List.of();
    }

    @Override
    public PauseClients with(List<String> others) {
      return this;
    }
  }

  /**
   * Sets a trap, and the walk goes on. The fault lands when the node has had so many such events
   * from here on; the step that waits at that moment ends.
   */
  record AtEvent(String node, EventKind kind, int count, Out then) implements WalkStep {
    @Override
    public List<String> nodes() {
      return then.nodes();
    }

    @Override
    public WalkStep action() {
      return then;
    }

    @Override
    public AtEvent with(List<String> others) {
      return new AtEvent(node, kind, count, then.with(others));
    }

    @Override
    public Optional<String> fault() {
      return then.fault();
    }
  }

  /**
   * Sets a trap whose event is chosen when it occurs. A scenario has the {@link AtEvent} that it
   * became.
   */
  record Aimed(Choice choice) implements Pinned {
    /** Decides at each event whether a fault begins. */
    public interface Choice {
      Optional<Out> at(String node, RoleEvent event, boolean isFirstOfKind);
    }
  }

  /** Resets all connections of these simulated Java programs. */
  record Reset(List<String> nodes) implements WalkStep {
    public static boolean isStepOf(Fault fault) {
      return fault.needs().contains(Capability.RESET);
    }

    @Override
    public Reset with(List<String> others) {
      return new Reset(others);
    }
  }

  /** What an operator does, to one node after the other. */
  sealed interface OfOperator extends WalkStep {
    /** Returns its variant of {@link ActionFault}. */
    String kind();

    @Override
    default Optional<String> fault() {
      return Optional.of(ActionFault.word(kind()));
    }
  }

  /** A procedure that changes the version or the membership of a node. */
  enum Procedure {
    UPGRADE(ActionFault.UPGRADE),
    ROLLBACK(ActionFault.ROLLBACK),
    RESTART(ActionFault.RESTART),
    REMOVE(ActionFault.MEMBERS),
    /** Asks for a removal, and does not wait. */
    SEND_REMOVE(ActionFault.MEMBERS),
    ADD(ActionFault.MEMBERS),
    REPLACE(ActionFault.MEMBERS);

    private final String kind;

    Procedure(String kind) {
      this.kind = kind;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * Takes nodes through a procedure. Where that would be no legal use of the system, it does
   * nothing.
   */
  record Operate(Procedure procedure, List<String> nodes) implements OfOperator {
    @Override
    public String kind() {
      return procedure.kind;
    }

    @Override
    public Operate with(List<String> others) {
      return new Operate(procedure, others);
    }

    public boolean changesVersion() {
      return procedure == Procedure.UPGRADE || procedure == Procedure.ROLLBACK;
    }
  }

  /** Runs the target's task of this name, and waits for its end. */
  record Maintain(String kind, List<String> nodes) implements OfOperator {
    @Override
    public Maintain with(List<String> others) {
      return new Maintain(kind, others);
    }
  }

  /** A step whose nodes cannot be exchanged for others. */
  sealed interface Pinned extends WalkStep {
    @Override
    default List<String> nodes() {
      return List.of();
    }

    @Override
    default WalkStep with(List<String> others) {
      return this;
    }
  }

  /** Injects any other fault of the nemesis. Its victims do not count as out. */
  record Inject(Fault family, FaultInjection injection) implements Pinned {
    @Override
    public Optional<String> fault() {
      return Optional.of(InjectionText.fault(injection));
    }
  }

  /**
   * Schedules a fault, and the walk goes on.
   *
   * @param trigger empty to land at once
   * @param nanos how long it lasts; empty if a later step ends it
   */
  record Scheduled(Optional<Trigger> trigger, WalkStep action, OptionalLong nanos)
      implements Pinned {
    @Override
    public Optional<String> fault() {
      return action.fault();
    }
  }
}
