package dev.ordeal.node.exhaustive;

import dev.ordeal.node.invariant.NodeObserver;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.DurabilityGate;
import dev.ordeal.node.paxos.GroupView;
import dev.ordeal.node.paxos.Input;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.NodeCore;
import dev.ordeal.node.paxos.NodeSettings;
import dev.ordeal.node.paxos.Now;
import dev.ordeal.node.paxos.Output;
import dev.ordeal.node.paxos.ReadSettings;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.paxos.Retention;
import dev.ordeal.node.paxos.Rules;
import dev.ordeal.node.paxos.Timing;
import dev.ordeal.node.ring.Placement;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Drives the real core of a node through a sequence of events, with a disk in memory.
 *
 * <p>What a step persists is durable at the end of its event, unless the node is killed there. To
 * wait longer would be the same as to deliver its messages later.
 */
final class ExploredNode {
  /** No guard holds two nanoseconds after the last message, and elections only start on demand. */
  private static final Timing TIMING = new Timing(1, 2, 1_000_000, 1_000_001);

  private static final long LONGER_THAN_ANY_TIMER = 2_000_000;

  private static final long LONGER_THAN_A_REBALANCING = 30;

  private record View(
      int group,
      Ballot promised,
      long chosen,
      long applied,
      long accepted,
      long stateHash,
      boolean isLeading,
      boolean isMember,
      boolean hasLease,
      Ballot leading)
      implements GroupView {
    static View of(GroupView view) {
      return new View(
          view.group(),
          view.promised(),
          view.chosen(),
          view.applied(),
          view.accepted(),
          view.stateHash(),
          view.isLeading(),
          view.isMember(),
          view.hasLease(),
          view.leading());
    }
  }

  private final String name;
  private final Rules rules;
  private final List<LogRecord> disk = new ArrayList<>();
  private final List<Output.Answer> answers = new ArrayList<>();
  private final List<Output.Persist> unforced = new ArrayList<>();
  private List<Output.Send> sent = new ArrayList<>();
  private List<Consumer<NodeObserver>> observed = new ArrayList<>();
  private DurabilityGate gate;
  private NodeCore core;
  private long clock = Fingerprint.TIMES_FROM;
  private long incarnation;
  private long calls;
  private boolean isLeading;

  ExploredNode(String name, Rules rules) {
    this.name = name;
    this.rules = rules;
  }

  /** Returns the node's whole state as text, with every record and every answer that it gave. */
  String fingerprint() {
    return name + Fingerprint.of(core) + Fingerprint.of(disk) + Fingerprint.of(answers);
  }

  boolean isLeading() {
    return isLeading;
  }

  /** Returns the messages that have left since the last call. */
  List<Output.Send> takeSent() {
    List<Output.Send> taken = sent;
    sent = new ArrayList<>();
    return taken;
  }

  /** Returns what an observer must be told about all events since the last call. */
  List<Consumer<NodeObserver>> takeObserved() {
    List<Consumer<NodeObserver>> taken = observed;
    observed = new ArrayList<>();
    return taken;
  }

  void take(Event event) {
    if (event instanceof Event.Start) {
      start();
    } else if (event instanceof Event.Restart restart) {
      restart.unfinished().ifPresent(this::begin);
      observed.add(NodeObserver::crashed);
      start();
    } else {
      begin(event);
    }
    force();
  }

  private void start() {
    unforced.clear();
    gate = new DurabilityGate();
    incarnation++;
    long process = incarnation;
    List<LogRecord> records = List.copyOf(disk);
    observed.add(observer -> observer.recovered(process, 0, records));
    NodeSettings settings =
        new NodeSettings(
            name,
            incarnation,
            Instance.MEMBERS,
            1,
            Instance.MEMBERS.size(),
            1,
            TIMING,
            Retention.DEFAULT,
            ReadSettings.DEFAULT);
    clock++;
    core =
        new NodeCore(
            settings, rules, Placement.CONSISTENT, records, new SplittableRandom(1), clock);
    observeGroups();
    step(new Input.Tick());
  }

  /** Lets time pass, and gives the core an input; its records are not durable yet. */
  private void begin(Event event) {
    if (event instanceof Event.Timeout) {
      // At the first tick, the node notices that its clock has jumped, and postpones its election.
      // A
      // leader steps down, because no peer has answered it for that long.
      clock += LONGER_THAN_ANY_TIMER;
      step(new Input.Tick());
      clock++;
      step(new Input.Tick());
    } else if (isLeading) {
      clock += TIMING.guardNanos();
    } else {
      idle();
    }
    clock++;
    switch (event) {
      case Event.Delivery delivery -> step(new Input.Received(delivery.from(), delivery.message()));
      case Event.Write write ->
          submit(Request.of(Command.of(new Op.Write("k", Integer.toString(write.value())))));
      case Event.Shrink _ -> {
        String other = Instance.MEMBERS.get(name.equals(Instance.MEMBERS.get(0)) ? 1 : 0);
        step(new Input.Received(other, new Message.RingNews(1, List.of(name))));
        clock += LONGER_THAN_A_REBALANCING;
        step(new Input.Tick());
        clock++;
        step(new Input.Tick());
      }
      default -> step(new Input.Tick());
    }
  }

  /** A moment in which nothing happens; a message that is sent again here is lost. */
  private void idle() {
    clock++;
    for (Output output : core.step(new Input.Tick(), new Now(clock, 0))) {
      if (output.kind() != Output.Kind.SEND && output.kind() != Output.Kind.WAKE_AT) {
        throw new IllegalStateException("an idle node must not do this: " + output);
      }
    }
  }

  private void submit(Request request) {
    long call = ++calls;
    observed.add(observer -> observer.invoked(call, 0, request));
    step(new Input.Submit(call, request, Fingerprint.TIMES_TO - 1));
  }

  private void step(Input input) {
    List<Output> outputs;
    try {
      outputs = core.step(input, new Now(clock, 0));
    } catch (RuntimeException failure) {
      observed.add(observer -> observer.failed(failure.toString()));
      return;
    }
    for (Output output : outputs) {
      if (output instanceof Output.Persist persist) {
        observed.add(observer -> observer.persisting(persist));
        unforced.add(persist);
      } else if (output instanceof Output.Send send) {
        releaseAfter(send.afterTicket(), send);
      } else if (output instanceof Output.Answer answer) {
        releaseAfter(answer.afterTicket(), answer);
      }
    }
    observeGroups();
  }

  private void observeGroups() {
    List<GroupView> views = new ArrayList<>();
    core.stepped().forEach(each -> views.add(View.of(each)));
    if (!views.isEmpty()) {
      isLeading = views.get(0).isLeading();
      observed.add(observer -> observer.stepped(views));
    }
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
      observed.add(observer -> observer.released(send));
      sent.add(send);
    } else if (output instanceof Output.Answer answer) {
      observed.add(observer -> observer.answered(answer));
      answers.add(answer);
    }
  }

  /** Makes everything durable, also what the core persists once it knows that. */
  private void force() {
    while (!unforced.isEmpty()) {
      unforced.forEach(each -> disk.addAll(each.records()));
      long upTo = unforced.get(unforced.size() - 1).ticket();
      unforced.clear();
      observed.add(observer -> observer.durable(upTo));
      gate.release(upTo).forEach(this::release);
      step(new Input.Durable(upTo));
    }
    // Ends the last step, whose traces would make equal states look different.
    step(new Input.Durable(0));
  }
}
