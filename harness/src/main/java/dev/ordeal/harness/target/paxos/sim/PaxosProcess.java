package dev.ordeal.harness.target.paxos.sim;

import dev.ordeal.harness.target.SimulatedHost;
import dev.ordeal.harness.target.SimulatedNode;
import dev.ordeal.history.Operation;
import dev.ordeal.node.eventual.EventualOutcome;
import dev.ordeal.node.eventual.EventualRequest;
import dev.ordeal.node.paxos.DurabilityGate;
import dev.ordeal.node.paxos.GroupStatus;
import dev.ordeal.node.paxos.GroupView;
import dev.ordeal.node.paxos.Input;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.NodeCore;
import dev.ordeal.node.paxos.NodeSettings;
import dev.ordeal.node.paxos.Now;
import dev.ordeal.node.paxos.Output;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.paxos.Retention;
import dev.ordeal.node.paxos.RingMembers;
import dev.ordeal.node.paxos.Role;
import dev.ordeal.node.paxos.Timing;
import dev.ordeal.node.policy.Policies;
import dev.ordeal.node.storage.LogIdentity;
import dev.ordeal.node.storage.RecoveredLog;
import dev.ordeal.node.storage.RecoveredRecord;
import dev.ordeal.node.storage.Wal;
import dev.ordeal.node.storage.WalRecovery;
import dev.ordeal.node.store.Outcome;
import dev.ordeal.node.store.RequestId;
import dev.ordeal.node.trace.TraceWriter;
import dev.ordeal.node.wire.LogRecordCodec;
import dev.ordeal.node.wire.MalformedException;
import dev.ordeal.node.wire.MessageCodec;
import dev.ordeal.node.wire.StringInterner;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A simulated process of a node. It drives the node's real core and log like the server of a real
 * node, with recovery, group commit, and outputs that wait until their ticket is durable.
 */
final class PaxosProcess implements SimulatedNode {
  /** The cluster name in the log headers. It is fixed, so that it does not affect the trace. */
  private static final String CLUSTER = "simulated";

  /** The defaults of the node's configuration. */
  static final int VIRTUAL_NODES = 128;

  /**
   * So little that every trial writes, sends and interrupts snapshots, and that nodes delete the
   * data of groups that they leave.
   */
  private static final Retention RETENTION = new Retention(16 << 10, 32, 256, 500_000_000L);

  private static final int SEGMENT_BYTES = 8 << 10;

  private static final long REQUEST_TIMEOUT_NANOS = 2_000_000_000L;

  private final SimulatedHost host;
  private final NodeLayout layout;
  private final Policies policies;
  private final StringInterner interner;
  private final StateCoverage coverage;
  private final int[] groupStates;
  private final GroupEventLogger eventLogger;
  private final ViolationReporter reporter;
  private final DurabilityGate gate = new DurabilityGate();
  private final Deque<Output.Persist> toWrite = new ArrayDeque<>();

  private final Map<Long, Consumer<Outcome>> calls = new TreeMap<>();
  private final Map<Long, Consumer<EventualOutcome>> eventualCalls = new TreeMap<>();

  /** The messages of this turn, which leave at its end. */
  private final OutgoingMessages outgoing;

  private final TraceWriter trace;
  private NodeCore core;
  private SimulatedLinks links;
  private Wal wal;
  private LongConsumer outdated;
  private boolean writing;
  private long droppable;
  private long lastCall;

  PaxosProcess(
      SimulatedHost host,
      NodeLayout layout,
      Policies policies,
      StringInterner interner,
      StateCoverage coverage,
      ViolationReporter reporter,
      TraceWriter trace) {
    this.host = host;
    this.layout = layout;
    this.policies = policies;
    this.interner = interner;
    this.coverage = coverage;
    this.groupStates = new int[layout.partitions()];
    this.eventLogger = new GroupEventLogger(host, layout.partitions());
    this.reporter = reporter;
    this.trace = trace;
    this.outgoing = new OutgoingMessages(host, layout.format());
  }

  /**
   * Recovers the log and begins the next incarnation; serves once that is durable.
   *
   * @param lowest the lowest incarnation to begin
   * @param outdated is called with the next incarnation if this process must restart
   */
  void recover(long lowest, LongConsumer outdated) {
    this.outdated = outdated;
    // First of all, because only this process learns of a wipe, and the disk may end it.
    if (host.isWiped()) {
      reporter.observer().beganDisk();
    }
    List<LogRecord> records = new ArrayList<>();
    AtomicLong skipped = new AtomicLong();
    HostDisk disk = new HostDisk(host.disk());
    long wallMillis = host.wallMillis();
    host.block(
        () -> {
          LogIdentity identity = new LogIdentity(CLUSTER, host.node());
          RecoveredLog log =
              WalRecovery.recover(disk, identity, policies.log())
                  .startedAt(wallMillis)
                  .continuedAt(lowest);
          log.repairs().forEach(repair -> host.log("log repaired: " + repair));
          for (RecoveredRecord record : log.records()) {
            records.add(LogRecordCodec.decode(record.bytes(), record.format(), interner));
          }
          skipped.set(log.skipped());
          wal = Wal.begin(disk, identity, log, SEGMENT_BYTES, layout.format(), policies.log());
        },
        () -> begin(skipped.get(), records));
  }

  private void begin(long skipped, List<LogRecord> records) {
    host.log("recovered %d records, format %d".formatted(records.size(), layout.format().wire()));
    NodeSettings settings =
        new NodeSettings(
            host.node(),
            wal.incarnation(),
            host.nodes(),
            host.nodes(),
            layout.partitions(),
            Math.min(layout.replicas(), host.nodes().size()),
            VIRTUAL_NODES,
            Timing.DEFAULT,
            RETENTION,
            layout.readSettings(),
            layout.eventualSettings(policies.eventual()),
            true,
            true);
    reporter.observer().recovered(wal.incarnation(), skipped, records);
    trace.recovered(
        wal.incarnation(), wal.isNew(), host.nodes().size(), settings.replicas(), skipped, records);
    SplittableRandom random = host.random().split();
    core =
        reporter.run(() ->
            new NodeCore(
                settings,
                policies.rules(),
                policies.placement(),
                records,
                random,
                host.nanoTime()));
    reporter.placed(settings, core.ring(), policies.placement(), wal.isNew());
    reporter.observer().stepped(core.stepped());
    reporter.report();
    links =
        new SimulatedLinks(
            host, wal.incarnation(), layout.format(), policies.links(), reporter.observer()::heard);
    host.listen();
    links.dial();
    step(new Input.Tick());
    endTurn();
  }

  @Override
  public void received(String peer, byte[] frame) {
    LinkFrame messages = links.receive(peer, frame);
    if (messages == null) {
      return;
    }
    if (messages.kind() == LinkFrame.OUTDATED) {
      core.incarnationAfter(messages.sender()).ifPresent(outdated);
      return;
    }
    try {
      for (Message message :
          MessageCodec.decodeAll(messages.payload(), messages.format(), interner)) {
        host.handled(peer, message);
        step(new Input.Received(peer, message));
      }
    } catch (MalformedException e) {
      throw new IllegalStateException("malformed messages in a sound frame: " + e.getMessage(), e);
    }
    endTurn();
  }

  @Override
  public void woken() {
    step(new Input.Tick());
    endTurn();
  }

  @Override
  public void called(int process, long number, Operation operation, Consumer<Completion> answer) {
    if (EventualMapping.isEventual(operation)) {
      callEventual(operation, answer);
      return;
    }
    Request request;
    try {
      request = OperationMapping.request(process, number, operation, layout.reads(), interner);
    } catch (IllegalArgumentException e) {
      answer.accept(Completion.fail(operation.value(), "not sent: " + e.getMessage()));
      return;
    }
    call(request, outcome -> answer.accept(OperationMapping.completion(operation, outcome)));
  }

  private void callEventual(Operation operation, Consumer<Completion> answer) {
    EventualRequest request;
    try {
      request = EventualMapping.request(operation);
    } catch (IllegalArgumentException e) {
      answer.accept(Completion.fail(operation.value(), "not sent: " + e.getMessage()));
      return;
    }
    long call = ++lastCall;
    eventualCalls.put(
        call, outcome -> answer.accept(EventualMapping.completion(operation, outcome)));
    step(new Input.SubmitEventual(call, request));
    endTurn();
  }

  /** Submits a request; it is never answered if the process ends before. */
  void call(Request request, Consumer<Outcome> answer) {
    long call = ++lastCall;
    reporter
        .observer()
        .invoked(call, core.ring().partitionOf(request.command().op().key()), request);
    calls.put(call, answer);
    step(new Input.Submit(call, request, host.nanoTime() + REQUEST_TIMEOUT_NANOS));
    endTurn();
  }

  private void step(Input input) {
    List<Output> outputs = stepCore(input);
    List<GroupView> stepped = core.stepped();
    trace.stepped(outputs, stepped);
    for (int i = 0; i < outputs.size(); i++) {
      Output output = outputs.get(i);
      switch (output.kind()) {
        case PERSIST -> persist((Output.Persist) output);
        case SEND -> releaseAfter(((Output.Send) output).afterTicket(), output);
        case ANSWER -> releaseAfter(((Output.Answer) output).afterTicket(), output);
        case ANSWER_EVENTUAL ->
            releaseAfter(((Output.EventualAnswer) output).afterTicket(), output);
        case DROP_LOG -> droppable = ((Output.DropLog) output).beforeTicket();
        case WAKE_AT -> host.wakeAt(((Output.WakeAt) output).nanos());
      }
    }
    coverage.mark(input, stepped, groupStates);
    eventLogger.log(input, stepped);
    reporter.observer().stepped(stepped);
    reporter.report();
  }

  private List<Output> stepCore(Input input) {
    try {
      return core.step(input, new Now(host.nanoTime(), host.wallMillis()));
    } catch (RuntimeException failure) {
      trace.failed(failure);
      throw reporter.failed(failure);
    }
  }

  /** Sends the messages of this turn and writes its records, each as one frame. */
  private void endTurn() {
    outgoing.send(links);
    write();
  }

  private void persist(Output.Persist persist) {
    reporter.observer().persisting(persist);
    toWrite.add(persist);
  }

  private void releaseAfter(long ticket, Output output) {
    if (gate.mayLeave(ticket)) {
      release(output);
    } else {
      gate.hold(ticket, output);
    }
  }

  private void release(Output output) {
    if (output instanceof Output.Send send) {
      reporter.observer().released(send);
      trace.released(send);
      host.sent(send.to(), send.message());
      outgoing.add(send.to(), send.message());
    } else if (output instanceof Output.Answer answer) {
      reporter.observer().answered(answer);
      reporter.report();
      calls.remove(answer.call()).accept(answer.outcome());
    } else if (output instanceof Output.EventualAnswer answer) {
      eventualCalls.remove(answer.call()).accept(answer.outcome());
    }
  }

  /** Group commit: all waiting records go into one frame. */
  private void write() {
    if (writing || toWrite.isEmpty()) {
      return;
    }
    writing = true;
    long upTo = toWrite.getLast().ticket();
    List<byte[]> records = new ArrayList<>();
    toWrite.forEach(each ->
        each.records().forEach(r -> records.add(LogRecordCodec.encode(r, layout.format()))));
    toWrite.clear();
    host.block(() -> append(records, upTo), () -> written(upTo));
  }

  private void append(List<byte[]> records, long upTo) throws IOException {
    if (!records.isEmpty()) {
      wal.append(records);
    }
    wal.mark(upTo);
    wal.dropBefore(droppable);
  }

  private void written(long upTo) {
    writing = false;
    reporter.observer().durable(upTo);
    trace.durable(upTo);
    gate.release(upTo).forEach(this::release);
    step(new Input.Durable(upTo));
    endTurn();
  }

  @Override
  public void ended() {
    reporter.observer().crashed();
    trace.close();
    reporter.report();
  }

  @Override
  public boolean ready() {
    return core.status().ready();
  }

  @Override
  public void changeMembers(long number, List<String> members, Consumer<Boolean> answer) {
    call(
        RingMembers.change(new RequestId("nemesis", number), members),
        outcome -> answer.accept(outcome.kind() == Outcome.Kind.OK));
  }

  @Override
  public Map<String, Set<String>> members() {
    Map<String, Set<String>> members = new TreeMap<>();
    for (int group = 0; group < layout.partitions(); group++) {
      members.put("p" + group, new TreeSet<>());
    }
    core.status().groups().stream()
        .filter(group -> group.role() == Role.LEADING)
        .forEach(group -> members.get("p" + group.group()).addAll(group.members()));
    return members;
  }

  @Override
  public Map<String, String> leaders() {
    Map<String, String> leaders = new TreeMap<>();
    for (GroupStatus group : core.status().groups()) {
      group.leader().ifPresent(leader -> leaders.put("p" + group.group(), leader));
    }
    return leaders;
  }
}
