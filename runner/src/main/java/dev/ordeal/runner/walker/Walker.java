package dev.ordeal.runner.walker;

import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.environments.Trace;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.runner.cells.DiscardedFiles;
import dev.ordeal.runner.owntests.StepRunner;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.RandomWalk;
import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.runner.walker.WalkClients.Request;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Takes the steps of a walk, one after the other. Before the first, it finds out whether every node
 * serves clients. After the last, it brings all nodes back and reads everything at each of them.
 *
 * <p>It draws nothing, so the steps that it took repeat a simulated trial exactly.
 */
public final class Walker implements Walk.Position {
  private record Taken(WalkStep step, long atNanos, long cost, Optional<Traps.Trap> trap) {
    boolean happened() {
      return trap.map(Traps.Trap::hasSprung).orElse(true);
    }
  }

  /** An operation that is sent without waiting must reach its node before the next step. */
  private static final long ARRIVAL_NANOS = 5_000_000;

  /** A node may serve before it has caught up. */
  private static final long CATCH_UP_NANOS = 5_000_000_000L;

  private static final long ELECTION_NANOS = 30_000_000_000L;
  private static final long FIRST_ANSWER_NANOS = 5_000_000_000L;
  private static final long POLL_NANOS = 20_000_000;

  /** The nodes are idle once they have handled the messages that were under way. */
  private static final long SETTLE_NANOS = 100_000_000;

  private final RunningTrial trial;
  private final Traps traps;
  private final FaultInjector faults;
  private final WalkClients clients;
  private final Optional<StepRunner> commands;
  private final Walk walk;
  private final Walk.Steps steps;
  private final RequestRetrier retrier;
  private final WalkRouting routing;
  private final Optional<BusyWatch> busy;
  private final WalkActions actions;
  private final ScheduledFaults scheduled;
  private final List<String> nodes;
  private final List<List<String>> groups;
  private final RecoveringNodes recovering = new RecoveringNodes();
  private final List<Taken> taken = new ArrayList<>();
  private final List<String> remarks = new ArrayList<>();
  private final List<Doubt> doubts = new ArrayList<>();
  private Runnable done = () -> {};
  private long untilNanos;

  private boolean sprung;
  private boolean stalled;
  private boolean unanswered;
  private boolean ending;
  private boolean hasStalled;

  /** The number of the current step; callbacks of earlier steps are ignored. */
  private int turn;

  /** Prepares a walk; with {@code commands}, these take the place of its clients. */
  public Walker(RunningTrial trial, Traps traps, Walk walk, Optional<StepRunner> commands) {
    this.commands = commands;
    this.trial = trial;
    this.traps = traps;
    // If the workload's generator drives the clients, faults go on until the time limit.
    this.untilNanos = walk.drivesClients() ? 0 : trial.limitNanos();
    this.faults = new FaultInjector(trial, commands);
    this.clients = new WalkClients(trial.clients(), trial.workload());
    this.walk = walk;
    this.nodes = trial.deployment().cluster().nodes();
    this.groups = trial.target().groups(nodes);
    this.scheduled = new ScheduledFaults(trial, faults);
    this.routing = new WalkRouting(trial, faults, clients);
    this.actions = new WalkActions(trial, faults);
    this.retrier =
        new RequestRetrier(
            trial,
            faults,
            clients,
            failure -> {
              trial.stalls().stoppedForGood(failure);
              done.run();
            });
    this.busy =
        walk instanceof RandomWalk random && random.text().kind() == WalkText.Kind.LONG
            ? Optional.of(new BusyWatch(cost()))
            : Optional.empty();
    this.steps = walk.begin(this);
  }

  /** Begins the walk. */
  public void begin(Runnable whenDone) {
    done = whenDone;
    traps.onSpring(trap -> trial.scheduler().execute(() -> spring(trap)));
    traps.alsoTell(scheduled::hear);
    scheduled.onLanding(this::stopAsking);

    if (!asksClients()) {
      next();
      return;
    }
    Runnable nextStep = nextStep();
    retrier.attempt(
        trial.withClients(),
        clients.change(),
        served -> {
          if (served) {
            each(
                trial.withClients(), (node, rest) -> routing.tryOut(node, retrier, rest), nextStep);
          } else {
            doubts.add(
                new Doubt(
                    Doubt.Kind.NO_FIRST_WRITE,
                    "The cluster took no write even before the first fault."));
            done.run();
          }
        });
  }

  private boolean asksClients() {
    return walk.drivesClients() && commands.isEmpty();
  }

  public Liveness.Serving serving() {
    return routing.serving();
  }

  /** Returns whether a long walk must be given up. Ask once in each virtual second. */
  public boolean isTooBusy() {
    return busy.isPresent()
        && busy.get().isTooBusy(turn + trial.recorder().count(EventType.OK), nowNanos(), cost());
  }

  /** Stops the walk where it is. */
  public void close() {
    turn++;
    retrier.cancel();
    removeTraps();
    scheduled.close(List.of(), () -> {});
  }

  /** Returns a callback that takes the next step, unless a trap has moved the walk on by then. */
  private Runnable nextStep() {
    int own = ++turn;
    return () ->
        trial
            .scheduler()
            .execute(() -> {
              if (own == turn) {
                next();
              }
            });
  }

  private void next() {
    if (actions.setup().isBusy()) {
      actions.setup().await(nextStep());
      return;
    }
    if (taken.isEmpty()) {
      scheduled.open();
      traps.open();
    }
    Optional<WalkStep> step = isDecided() ? Optional.empty() : steps.next();
    sprung = false;
    stalled = false;
    unanswered = false;
    clients.beginStep(traps.isAnySet());
    if (step.isPresent()) {
      take(routing.routed(step.get()), nextStep());
    } else if (nowNanos() < untilNanos) {
      trial.scheduler().schedule(trial.recorder().schedulerTime(untilNanos), nextStep());
    } else {
      scheduled.whenEnded(this::end);
    }
  }

  /**
   * Returns whether a random walk should stop injecting faults because a read has missed a write.
   * More faults could repair the loss, and would lengthen every replay. The walk still takes one
   * step, because a scenario needs at least one.
   */
  private boolean isDecided() {
    return walk.guesses()
        && clients.hasSeenWrongAnswer()
        && taken.stream().anyMatch(Taken::happened);
  }

  private void take(WalkStep step, Runnable then) {
    Optional<Traps.Trap> trap =
        step instanceof WalkStep.AtEvent || step instanceof WalkStep.Aimed
            ? Optional.of(traps.set(step))
            : Optional.empty();
    taken.add(new Taken(step, nowNanos(), cost(), trap));
    commands.ifPresent(tests -> tests.taking(step));
    noteOut();
    if (step instanceof WalkStep.Operate || step instanceof WalkStep.Recreate) {
      recovering.noteOut(step.nodes(), nowNanos());
    }
    if (step instanceof WalkStep.Scheduled line) {
      scheduled.add(line);
      if (line.trigger().isPresent() && line.trigger().get() instanceof Trigger.AtTime time) {
        untilNanos = Math.max(untilNanos, later(time.nanos() - scheduled.elapsed() + 1));
      }
      after(0, then);
    } else if (step instanceof WalkStep.OfOperator action) {
      PresentTurn own = new PresentTurn();
      boolean isRestart =
          commands.isPresent()
              && action instanceof WalkStep.Operate operate
              && operate.procedure() == WalkStep.Procedure.RESTART;
      each(
          isRestart ? ServicesTarget.withRestarted(trial.target(), step.nodes()) : step.nodes(),
          (node, rest) -> actions.take(action, node, own, rest),
          then);
    } else if (trap.isEmpty() && (step.fault().isPresent() || step instanceof WalkStep.Reset)) {
      Runnable inject = () -> faults.inject(step, then);
      commands.ifPresentOrElse(tests -> tests.injecting(inject), inject);
    } else if (step instanceof WalkStep.Back) {
      each(step.nodes(), faults::restorePods, () -> faults.back(step.nodes(), then));
    } else if (step instanceof WalkStep.OfPods pods) {
      commands
          .orElseThrow()
          .injecting(() ->
              each(step.nodes(), (node, rest) -> faults.injectIntoPods(pods, node, rest), then));
    } else if (step instanceof WalkStep.Fast) {
      faults.fast(then);
    } else if (step instanceof WalkStep.Wait wait) {
      long nanos = Math.max(0, wait.nanos() - commands.map(StepRunner::lateNanos).orElse(0L));
      trial.scheduler().schedule(trial.recorder().schedulerTime(later(nanos)), then);
    } else if (step instanceof WalkStep.AwaitElection) {
      awaitElection(step.nodes(), then);
    } else if (step instanceof WalkStep.PauseClients pause) {
      long until = trial.recorder().schedulerTime(later(pause.nanos()));
      ((SimulatedPrograms) trial.deployment()).pauseClients(until);
      trial.scheduler().schedule(until, then);
    } else if (step instanceof WalkStep.InterruptStart start) {
      List<String> victims = ServicesTarget.nodesOf(trial.target(), start.service());
      commands
          .orElseThrow()
          .interruptStart(
              start,
              seen ->
                  faults.note(
                      WalkStep.InterruptStart.WORD,
                      victims.isEmpty() ? List.of(start.service()) : victims,
                      seen),
              then);
    } else if (step instanceof WalkStep.AtCall broken) {
      breakCall(broken, commands.orElseThrow(), then);
    } else if (step instanceof WalkStep.Act act) {
      act(act, commands.orElseThrow(), then);
    } else if (step instanceof WalkStep.RefuseHost host) {
      commands.orElseThrow().injecting(() -> faults.refuse(host, then));
    } else if (step instanceof WalkStep.JumpClocks jump) {
      faults.jumpClocks(jump.nanos(), then);
    } else if (step instanceof WalkStep.Run || step instanceof WalkStep.OfSuite) {
      commands.orElseThrow().take(step, then);
    } else if (step instanceof WalkStep.Move) {
      each(step.nodes(), faults::move, then);
    } else if (step instanceof WalkStep.Recreate) {
      each(
          ServicesTarget.withRestarted(trial.target(), step.nodes()),
          (node, rest) -> {
            if (step.nodes().contains(node)) {
              faults.recreate(node, this::noteDiscarded, rest);
            } else {
              faults.whileStopped(node, Runnable::run, rest);
            }
          },
          then);
    } else if (step instanceof WalkStep.FailDns) {
      Runnable inject = () -> each(step.nodes(), faults::failDns, then);
      commands.ifPresentOrElse(tests -> tests.injecting(inject), inject);
    } else if (step instanceof WalkStep.Write) {
      ask(step.nodes(), clients.change(), "write", served -> then.run());
    } else if (step instanceof WalkStep.Load load) {
      PresentTurn own = new PresentTurn();
      own.write(
          step.nodes(),
          served ->
              new WriteBurst(clients.bulkChange(), own::lasts, served ? load.count() : 0, then)
                  .begin(routing.asked(step.nodes(), /* writes= */ true)));
    } else if (step instanceof WalkStep.Change given) {
      ask(step.nodes(), clients.change(given.operation()), "write", served -> then.run());
    } else if (step instanceof WalkStep.Send send) {
      List<Request> requests = send.writes() ? List.of(clients.change()) : clients.lastReads();
      requests.stream().limit(1).forEach(request -> send(step.nodes(), request));
      then.run();
    } else if (step instanceof WalkStep.AwaitRead) {
      awaitRead(step.nodes(), then);
    } else if (step instanceof WalkStep.Read) {
      each(step.nodes(), (node, rest) -> read(node, clients.missedReads(node), rest), then);
    } else {
      then.run();
    }
  }

  private void breakCall(WalkStep.AtCall step, StepRunner tests, Runnable then) {
    List<String> nodes = ServicesTarget.nodesOf(trial.target(), step.call().dependency());
    Runnable fault =
        () ->
            faults.during(
                StepFault.of(step, nodes, tests::brokenCalls), end -> tests.take(step, end), then);
    if (step.startsStack()) {
      fault.run();
    } else {
      tests.take(new WalkStep.LearnCalls(), fault);
    }
  }

  /**
   * Whether the command has changed anything shows only later, so the check of the recovery decides
   * that.
   */
  private void act(WalkStep.Act step, StepRunner tests, Runnable then) {
    StepFault fault =
        new StepFault(
            WalkStep.Act.WORD,
            step,
            List.of(step.name()),
            () -> Optional.of("its command has run"));
    tests.injecting(() -> faults.during(fault, end -> tests.take(step, end), then));
  }

  private void noteDiscarded(DiscardedFiles files) {
    commands.ifPresent(tests -> tests.discarded(files));
    if (!remarks.contains(files.words())) {
      remarks.add(files.words());
    }
  }

  private final class PresentTurn implements WalkActions.Turn {
    private final int number = turn;

    @Override
    public boolean lasts() {
      return number == turn;
    }

    @Override
    public void write(List<String> some, Consumer<Boolean> served) {
      ask(some, clients.change(), "write", served);
    }
  }

  private void awaitElection(List<String> some, Runnable then) {
    ProgramEvent.Kind sign = signOfElection(some);
    long until = later(ELECTION_NANOS);
    after(
        SETTLE_NANOS,
        () -> {
          long seen = events(some, sign);
          poll(() -> seen == 0 || events(some, sign) > seen || nowNanos() >= until, then);
        });
  }

  private void awaitRead(List<String> some, Runnable then) {
    long until = later(FIRST_ANSWER_NANOS);
    List<EventType> outcomes = new ArrayList<>();
    // A workload without reads would send hundreds of changes, too many for the checker.
    Optional<Request> read =
        clients.lastReads().stream().findFirst().filter(any -> clients.canRead());
    poll(
        () -> {
          if (read.isEmpty() || outcomes.contains(EventType.OK) || nowNanos() >= until) {
            return true;
          }
          some.stream().filter(faults::lives).forEach(node -> read.get().send(node, outcomes::add));
          return false;
        },
        then);
  }

  /** Calls back one period after a condition holds, so that the election has time to end. */
  private void poll(BooleanSupplier holds, Runnable then) {
    after(POLL_NANOS, holds.getAsBoolean() ? then : () -> poll(holds, then));
  }

  private long later(long nanos) {
    return nanos > Long.MAX_VALUE - nowNanos() ? Long.MAX_VALUE : nowNanos() + nanos;
  }

  private void spring(Traps.Trap trap) {
    sprung = true;
    retrier.cancel();
    if (walk.guesses()) {
      removeTraps();
    }
    faults.out(trap.step().then(), nextStep());
  }

  /** After a further fault, the cluster may be unable to give the answer that a step waits for. */
  private void stopAsking() {
    noteOut();
    WalkStep last = taken.get(taken.size() - 1).step();
    if (ending || last.isOfClients() || last instanceof WalkStep.OfOperator) {
      retrier.cancel();
      nextStep().run();
    }
  }

  private void read(String node, List<Request> reads, Runnable then) {
    clients.beginStep(traps.isAnySet());
    boolean waits = isServed(List.of(node));
    each(
        waits ? reads : reads.stream().limit(1).toList(),
        (read, rest) -> ask(List.of(node), read, "read", served -> (served ? rest : then).run()),
        () -> {
          clients.hasShownAll(node);
          then.run();
        });
  }

  private boolean isServed(List<String> some) {
    return hasQuorum(in(), groups) && some.stream().anyMatch(in()::contains);
  }

  private void send(List<String> some, Request request) {
    some.stream().filter(faults::lives).forEach(node -> request.send(node, outcome -> {}));
  }

  private void noteOut() {
    recovering.noteOut(nodes.stream().filter(node -> !in().contains(node)).toList(), nowNanos());
  }

  private void ask(List<String> some, Request request, String what, Consumer<Boolean> then) {
    noteOut();
    Consumer<Boolean> served =
        answered -> {
          // Where not every node serves, an answer is all that a returning node can show.
          in().stream()
              .filter(node ->
                  answered
                      && (serving() != Liveness.Serving.ALL
                          || !hasClients(node)
                          || clients.hasJustServed(node)))
              .forEach(node -> recovering.noteServed(node, nowNanos()));
          then.accept(answered);
        };
    if (!isServed(some)) {
      send(some, request);
      after(ARRIVAL_NANOS, () -> served.accept(false));
      return;
    }
    List<String> asked = routing.asked(some, what.equals("write"));
    if (what.equals("write")) {
      clients.awaitWrite(nowNanos());
    }
    if (isPromised()) {
      retrier.demand(
          asked,
          request,
          what,
          failure -> {
            // Later faults may get it going again, and show a wrong answer.
            hasStalled = failure.isPresent();
            stalled = hasStalled;
            failure.ifPresent(trial.stalls()::stoppedForGood);
            served.accept(failure.isEmpty());
          });
    } else {
      retrier.attempt(
          asked,
          request,
          answered -> {
            if (!answered) {
              unanswered = true;
              stalled = hasStalled;
              noteSilence(asked, what);
              if (couldBePromised() && hasMajorities()) {
                trial.stalls().unpromised(trial.target(), in(), what);
              }
            }
            served.accept(answered);
          });
    }
  }

  private boolean hasMajorities() {
    return groups.stream()
        .allMatch(group -> 2 * group.stream().filter(in()::contains).count() > group.size());
  }

  private boolean hasClients(String node) {
    return trial.withClients().contains(node);
  }

  private boolean isPromised() {
    return couldBePromised()
        && trial
            .liveness()
            .isPromised(trial.target(), nodes.size() - in().size(), recovering.count());
  }

  /** Only a simulation can tell a cluster that has stopped from a machine that is slow. */
  private boolean couldBePromised() {
    return trial.deployment().trace().isPresent()
        && !hasStalled
        // A node that has missed a change still counts the earlier members.
        && Walk.Position.super.hasQuorum(actions.members().settled(in()), groups)
        && !faults.isAnyDiskFull();
  }

  private void noteSilence(List<String> silent, String what) {
    String remark = "the walk went on without a " + what + " at " + String.join(" ", silent);
    if (!remarks.contains(remark)) {
      remarks.add(remark);
    }
    if (ending) {
      doubts.add(
          new Doubt(
              Doubt.Kind.NOT_RECOVERED,
              "After the last fault, %s served no %s.".formatted(String.join(" ", silent), what)));
    }
  }

  /** A scenario's trap may still be triggered during the final reads; then they begin again. */
  private void end() {
    ending = true;
    clients.end();
    PresentTurn own = new PresentTurn();
    if (walk.guesses()) {
      removeTraps();
    }
    Runnable readAll =
        () ->
            each(
                routing.finalReaders(),
                (node, rest) -> read(node, clients.allReads(), rest),
                this::askAgain);
    Runnable check =
        asksClients()
            ? () -> ask(trial.withClients(), clients.change(), "write", served -> readAll.run())
            : done;
    faults.fast(() -> faults.back(nodes, () -> actions.finish(own, check)));
  }

  /** Asks nodes again for the writes that they lack, since they may only be behind. */
  private void askAgain() {
    List<String> lacking =
        nodes.stream().filter(node -> !clients.missingReads(node).isEmpty()).toList();
    if (lacking.isEmpty()) {
      done.run();
      return;
    }
    BiConsumer<String, Runnable> writeAndRead =
        (node, rest) ->
            ask(
                List.of(node),
                clients.change(),
                "write",
                served -> read(node, clients.missingReads(node), rest));
    if (trial.deployment() instanceof SimulatedPrograms programs) {
      programs.retransmit();
    }
    after(CATCH_UP_NANOS, () -> each(lacking, writeAndRead, done));
  }

  /** Runs an action after a delay, unless a trap has moved the walk on by then. */
  private void after(long nanos, Runnable action) {
    int own = turn;
    trial
        .scheduler()
        .schedule(
            trial.scheduler().now() + nanos,
            () -> {
              if (own == turn) {
                action.run();
              }
            });
  }

  private static <T> void each(List<T> all, BiConsumer<T, Runnable> action, Runnable then) {
    each(all.iterator(), action, then);
  }

  private static <T> void each(Iterator<T> rest, BiConsumer<T, Runnable> action, Runnable then) {
    if (rest.hasNext()) {
      action.accept(rest.next(), () -> each(rest, action, then));
    } else {
      then.run();
    }
  }

  @Override
  public long nowNanos() {
    return trial.recorder().now();
  }

  @Override
  public List<String> in() {
    return faults.in();
  }

  @Override
  public List<String> upgraded() {
    return actions.upgraded();
  }

  @Override
  public Optional<String> changing() {
    return actions.members().changing();
  }

  @Override
  public boolean isMember(String node) {
    return faults.isMember(node);
  }

  @Override
  public boolean overlapsRemovals() {
    return actions.members().overlapsRemovals();
  }

  public boolean hasAllMembers() {
    return actions.members().isWhole();
  }

  @Override
  public boolean hasQuorum(List<String> some, List<List<String>> first) {
    return Walk.Position.super.hasQuorum(some, actions.members().groups(first));
  }

  @Override
  public int quorum(int groupSize) {
    return trial.liveness().quorum(trial.target(), groupSize);
  }

  @Override
  public List<EventKind> eventKinds() {
    return traps.kinds();
  }

  @Override
  public int writesPerRound() {
    return clients.writesPerRound();
  }

  @Override
  public Optional<Operation> overwrite() {
    return clients.overwrite();
  }

  @Override
  public boolean refusesWrites() {
    return clients.awaitsWriteSince(nowNanos() - trial.liveness().failoverNanos());
  }

  @Override
  public long cost() {
    return trial.deployment().trace().map(Trace::events).orElse(0L)
        + (trial.deployment() instanceof SimulatedPrograms programs ? programs.linuxCalls() : 0);
  }

  @Override
  public boolean sprung() {
    return sprung;
  }

  @Override
  public boolean unanswered() {
    return unanswered;
  }

  @Override
  public boolean stalled() {
    return stalled;
  }

  @Override
  public long events(List<String> some, ProgramEvent.Kind kind) {
    return some.stream().mapToLong(node -> traps.count(node, kind)).sum();
  }

  @Override
  public void removeTraps() {
    traps.remove();
  }

  /** Returns where the cluster did not serve, in states in which it need not. */
  public List<String> remarks() {
    return List.copyOf(remarks);
  }

  /** Returns why the walk proves nothing even without a wrong answer, each in a sentence. */
  public List<Doubt> doubts() {
    List<Doubt> doubts = new ArrayList<>(this.doubts);
    doubts.addAll(actions.doubts());
    if (!walk.guesses()) {
      taken.stream()
          .flatMap(each -> each.trap().stream())
          .filter(trap -> !trap.hasSprung())
          .forEach(trap -> doubts.add(Doubt.of(trap.neverSprung())));
    }
    scheduled
        .missed(
            taken.stream()
                .map(Taken::step)
                .filter(WalkStep.Scheduled.class::isInstance)
                .map(WalkStep.Scheduled.class::cast)
                .toList())
        .forEach(why -> doubts.add(Doubt.of(why)));
    return doubts;
  }

  /** Returns the steps so far; traps only if they were triggered. */
  public List<TakenStep> steps() {
    return taken.stream()
        .filter(Taken::happened)
        .map(step ->
            new TakenStep(
                step.trap().<WalkStep>map(Traps.Trap::step).orElse(step.step()),
                step.atNanos(),
                step.cost()))
        .toList();
  }
}
