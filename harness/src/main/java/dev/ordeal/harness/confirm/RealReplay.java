package dev.ordeal.harness.confirm;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.confirm.HeldThreads.Armed;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.OperatorAction;
import dev.ordeal.runner.Director;
import dev.ordeal.runner.SimulatedState;
import dev.ordeal.runner.Stage;
import dev.ordeal.runner.phases.Victims;
import dev.ordeal.runner.scenario.NodeMapping;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Replays the moves of a {@link ReplayPlan} on real nodes, once. Before each move, it waits for
 * what the simulation had reached by then: answers, events, serving nodes, a leader. The replay's
 * clock stops during that wait.
 */
final class RealReplay implements Director {
  /** How long the real nodes may take to reach a state of the simulated ones. */
  static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** The reason why a try never gets the verdict valid. */
  static final String NEVER_VALID = "A try that misses a simulated failure clears nothing.";

  /** How long a thread that came early to its trap waits for the moves before it. */
  private static final long EARLY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The time allowed for an operation to reach its node if its answer is not awaited. */
  private static final long ARRIVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** The shortest time after which TCP sends again what a partition has dropped. */
  private static final long RETRANSMISSION_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long START_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long POLL_MILLIS = 2;
  private static final long ASK_MILLIS = 200;

  /** A move that was made, and the real time at which it was done. */
  private record Made(Move move, CompletableFuture<Long> doneAt) {}

  private final ReplayPlan replayPlan;
  private final List<Move> moves;
  private final Faults faults;
  private final Liveness.Serving whoServes;
  private final Optional<HeldThreads> threads;
  private final boolean hurries;
  private final boolean isOfCompose;
  private boolean nodesAreAlike;
  private final int clientThreads;
  private final List<Made> pending = new ArrayList<>();
  private final Map<Integer, FaultInjection> inForce = new HashMap<>();
  private final List<String> differences = new CopyOnWriteArrayList<>();
  private volatile Optional<RealStandstill.Seen> standstill = Optional.empty();

  /** Whether the members are known; if not, a silent node may just have been removed. */
  private volatile boolean areMembersKnown = true;

  private NodeMapping mapping;
  private volatile Stage stage;
  private RealClients clients;

  /** The real time at which the simulation's clock would have begun. It only ever grows. */
  private long origin;

  /** Whether a node may have come back since the last state. */
  private boolean healed = true;

  private Map<String, String> leaders = Map.of();

  /** The real thread that served each operation which only the leader serves. */
  private final Map<Move, CompletableFuture<OptionalInt>> atLeader = new HashMap<>();

  /** The highest number of any fault. */
  private int lastNumber;

  /**
   * Prepares one try.
   *
   * @param threads empty if the events of the nodes are not watched
   * @param hurries whether the clock runs on while a fault ends. That is truer to the timers of the
   *     other nodes, but leaves a restarted node less time than it had in the simulation.
   */
  RealReplay(
      ReplayPlan replayPlan,
      TrialPlan plan,
      Faults faults,
      Liveness.Serving whoServes,
      Optional<HeldThreads> threads,
      boolean hurries) {
    this.hurries = hurries;
    this.replayPlan = replayPlan;
    this.moves = replayPlan.moves().made();
    this.lastNumber =
        moves.stream()
            .mapToInt(move -> move instanceof Move.Begin begin ? begin.number() : 0)
            .reduce(0, Math::max);
    this.faults = faults;
    this.whoServes = whoServes;
    this.threads = threads;
    this.clientThreads = plan.clients();
    List<String> serving = RoleTarget.servingClients(plan.target(), plan.nodeNames());
    List<List<String>> groups = plan.target().groups(plan.nodeNames());
    this.isOfCompose = ComposeTarget.of(plan.target()).isPresent();
    this.mapping = new NodeMapping(serving, serving);
    this.nodesAreAlike = groups.size() == 1 || (isOfCompose && groups.contains(serving));
    if (threads.isEmpty()) {
      replayPlan.holds().stream()
          .filter(Hold::isTrap)
          .forEach(
              trap -> differences.add("the fault " + trap.words() + " was timed by the clock"));
    }
  }

  /** Returns where the real nodes did not do what the simulated ones did. */
  List<String> differences() {
    return differences.stream().distinct().toList();
  }

  /** Returns how the real cluster stopped for good, if it did so as in the simulation. */
  Optional<RealStandstill.Seen> standstill() {
    return standstill;
  }

  /** Returns whether a real node got no more writes in the end. */
  boolean sawStaleCopy() {
    return stage != null && stage.hasStaleCopy();
  }

  @Override
  public boolean direct(Stage running) throws InterruptedException {
    stage = running;
    clients = new RealClients(stage::invoke, clientThreads);
    origin = System.nanoTime();
    for (int n = 0; n < moves.size(); n++) {
      awaitTurn(n);
      for (Hold hold : replayPlan.holds()) {
        if (hold.from() == n) {
          threads.ifPresent(each -> each.arm(hold, mapping.map(hold.node())));
        }
      }
      Optional<Race> race = raceFrom(n);
      if (race.isPresent()) {
        run(race.get());
        n = race.get().to();
      } else if (isOfCompose && !hurries && replayPlan.standstill().isEmpty() && heals(n)) {
        n = healLate(n);
      } else {
        Optional<OperatorAction> add =
            moves.get(n).action().filter(each -> each.verb() == OperatorAction.Verb.ADD);
        if (add.isPresent()) {
          awaitJoiner(add.get());
        }
        make(n);
      }
    }
    for (Made made : pending) {
      await(made.doneAt()::isDone);
    }
    if (replayPlan.standstill().isPresent() && clients.anySucceeded() && areMembersKnown) {
      standstill =
          new RealStandstill(stage.deployment(), clients, mapping)
              .watch(replayPlan.standstill().get(), replayPlan.moves().unanswered());
      standstill.ifPresent(seen -> stage.doubt(seen.words()));
    }
    stage.doubt(NEVER_VALID);
    return standstill.isEmpty();
  }

  private boolean heals(int number) {
    return moves.get(number) instanceof Move.End end
        && inForce.get(end.number()).family().equals("partition");
  }

  /**
   * Ends a partition only after the operations that closely follow its end, unless one of them
   * needs the links. The simulated nodes had not caught up by then, but containers would have: it
   * takes seconds to observe that their links work. Returns the number of the last move made.
   */
  private int healLate(int end) throws InterruptedException {
    int last = end;
    while (areAnsweredSoon()
        && last + 1 < moves.size()
        && moves.get(last + 1) instanceof Move.Call call
        && call.atNanos() - moves.get(end).atNanos() < RETRANSMISSION_NANOS) {
      awaitTurn(++last);
      make(last);
    }
    make(end);
    return last;
  }

  private boolean areAnsweredSoon() throws InterruptedException {
    long until = System.nanoTime() + ANSWER_NANOS;
    BooleanSupplier answered = () -> pending.stream().allMatch(made -> made.doneAt().isDone());
    await(() -> answered.getAsBoolean() || System.nanoTime() > until);
    return answered.getAsBoolean();
  }

  private Optional<Race> raceFrom(int number) {
    return replayPlan.races().keySet().stream()
        .filter(race -> race.from() == number)
        .filter(race -> stage.deployment().cluster().capabilities().contains(Capability.PAUSE))
        .findFirst();
  }

  /**
   * Makes the moves of a race, and pauses the other nodes until the restarted ones listen. If one
   * of the others won in the simulation, the restarted nodes then wait for that election.
   */
  private void run(Race race) throws InterruptedException {
    int others = pause(race.others());
    for (int n = race.from(); n <= race.to(); n++) {
      make(n);
    }
    for (Made made : pending) {
      await(() -> made.move() instanceof Move.Call || made.doneAt().isDone());
    }
    SimulatedState after = replayPlan.races().get(race);
    if (Race.leaders(after).stream().anyMatch(race.others()::contains)) {
      int restarted = pause(race.restarted());
      resume(others);
      await(() -> serve(race.others().stream().filter(after.serving()::contains)), ASK_MILLIS);
      resume(restarted);
    } else {
      resume(others);
    }
    await(() -> serve(race.restarted().stream().filter(after.serving()::contains)), ASK_MILLIS);
    catchUp(moves.get(race.to()).atNanos(), System.nanoTime());
  }

  private boolean serve(Stream<String> simulated) {
    List<String> nodes = simulated.map(mapping::map).toList();
    return stage.deployment().unready(nodes).toCompletableFuture().join().isEmpty();
  }

  /** Pauses nodes by a fault that the simulation did not have, and returns its number. */
  private int pause(List<String> simulated) throws InterruptedException {
    List<String> nodes = simulated.stream().map(mapping::map).toList();
    FaultInjection fault = faults.repeat("pause", String.join(" ", nodes), Map.of("nodes", nodes));
    inForce.put(++lastNumber, fault);
    await(stage.inject(lastNumber, fault)::isDone);
    return lastNumber;
  }

  private void resume(int number) throws InterruptedException {
    await(end(number)::isDone);
  }

  private CompletableFuture<Void> end(int number) {
    FaultInjection fault = inForce.remove(number);
    healed = true;
    return stage.end(number, () -> fault.heal(stage.deployment().cluster()));
  }

  private List<Armed> armed() {
    return threads.map(HeldThreads::armed).orElse(List.of());
  }

  private void awaitTurn(int number) throws InterruptedException {
    Move move = moves.get(number);
    for (Armed each : armed()) {
      if (each.hold().first() == number) {
        if (await(() -> each.reachedAt().isPresent())) {
          catchUp(each.hold().atNanos(), each.reachedAt().getAsLong());
        } else {
          differences.add("the event " + each.hold().words() + " did not come");
        }
      }
    }
    if (isTrapAt(number)) {
      origin = System.nanoTime() - move.atNanos();
      return;
    }
    for (Made made : List.copyOf(pending)) {
      awaitIfDue(made, move);
    }
    if (replayPlan.states().containsKey(number)) {
      awaitState(replayPlan.states().get(number), number == 0);
    }
    // The simulation waits for minutes at no cost.
    origin = Math.min(origin, System.nanoTime() + TIMEOUT_NANOS - move.atNanos());
    await(() -> System.nanoTime() >= origin + move.atNanos() || isTrapAt(number + 1));
  }

  /** Returns whether a thread is blocked in a trap whose fault is this move. */
  private boolean isTrapAt(int number) {
    return armed().stream()
        .anyMatch(each ->
            each.hold().isTrap()
                && each.hold().first() <= number
                && number <= each.hold().last()
                && each.reachedAt().isPresent());
  }

  /**
   * A simulated node that joins has met the cluster before that is asked to add it. Not every
   * system lets it serve by then.
   */
  private void awaitJoiner(OperatorAction add) throws InterruptedException {
    if (inForce.values().stream()
        .noneMatch(fault -> Victims.of(fault).contains(mapping.map(add.node())))) {
      long until = System.nanoTime() + START_NANOS;
      await(() -> System.nanoTime() > until || serve(Stream.of(add.node())), ASK_MILLIS);
    }
  }

  /** Notes an action that the real nodes did not confirm. */
  private void acted(OperatorAction action, Evidence seen) {
    boolean isDone = seen.status() == Evidence.Status.INSTALLED;
    if (!isDone) {
      differences.add("the action '" + action.what() + "' was not confirmed");
    }
    if (action.kind().equals(ActionFault.MEMBERS)) {
      areMembersKnown = isDone;
    }
  }

  /** Waits for an earlier move, if the simulation had finished it before this one. */
  private void awaitIfDue(Made made, Move next) throws InterruptedException {
    long simulated = made.move().atNanos();
    if (made.move() instanceof Move.Call call) {
      if (call.success().orElseThrow().index() > next.index()) {
        return;
      }
      simulated = call.success().orElseThrow().time();
    } else if (made.move().action().isPresent()) {
      if (!(next instanceof Move.End end && end.number() == ((Move.Begin) made.move()).number())) {
        return;
      }
    } else if (!(next instanceof Move.Call) && next.atNanos() - simulated < Hold.AT_ONCE_NANOS) {
      return;
    }
    pending.remove(made);
    // A fault takes effect long before it is observed, but a process needs time to start.
    boolean stopsClock =
        made.move() instanceof Move.Call || (made.move() instanceof Move.End && !hurries);
    if (await(made.doneAt()::isDone) && stopsClock) {
      catchUp(simulated, made.doneAt().join());
    }
    if (made.move() instanceof Move.Call call && atLeader.containsKey(call)) {
      atLeader
          .remove(call)
          .getNow(OptionalInt.empty())
          .ifPresent(thread ->
              lead(
                  call.success().orElseThrow().node(),
                  mapping.node(thread),
                  call.equals(moves.get(0))));
    }
  }

  /**
   * Delays the replay's clock if the real nodes reached {@code simulatedNanos} late, at {@code
   * realNanos}.
   */
  private void catchUp(long simulatedNanos, long realNanos) {
    origin = Math.max(origin, realNanos - simulatedNanos);
  }

  private void make(int number) {
    Move move = moves.get(number);
    catchUp(move.atNanos(), System.nanoTime());
    if (move instanceof Move.Call call) {
      call(call);
      return;
    }
    CompletableFuture<Void> done;
    if (move instanceof Move.Begin begin) {
      begin.replaces().ifPresent(this::endUnhealed);
      FaultInjection fault = real(mapping.fault(begin.fault(), faults));
      if (fault instanceof OperatorAction action) {
        nodesAreAlike &= action.verb() == OperatorAction.Verb.MAINTAIN;
        fault = RealFaults.observed(action, seen -> acted(action, seen));
      }
      inForce.put(begin.number(), fault);
      done = stage.inject(begin.number(), fault);
    } else {
      done = end(((Move.End) move).number());
    }
    List<Armed> over = armed().stream().filter(each -> each.hold().last() == number).toList();
    pending.add(
        new Made(
            move,
            done.thenApply(observed -> {
              over.forEach(each -> threads.orElseThrow().release(each));
              return System.nanoTime();
            })));
  }

  private FaultInjection real(FaultInjection fault) {
    if (isOfCompose && fault.family().equals("power")) {
      differences.add("a kill took the place of each power failure, so no unsynced data was lost");
      return RealFaults.silentPower(faults.repeat("kill", fault.what(), fault.details()));
    }
    return RealFaults.of(fault, threads);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The fault that takes its place is waited for.
  private void endUnhealed(int number) {
    Evidence evidence =
        Evidence.same(
            Victims.of(inForce.remove(number)),
            Evidence.Status.INSTALLED,
            "the next fault follows");
    stage.end(number, () -> CompletableFuture.completedFuture(evidence));
    healed = true;
  }

  /**
   * Where only the leader serves, the node that answers is the leader, even if the target names
   * none.
   */
  private CompletableFuture<Boolean> send(Move.Call call) {
    int own = mapping.thread(call.thread());
    boolean needsLeader =
        whoServes == Liveness.Serving.LEADER
            || (whoServes == Liveness.Serving.LEADER_WRITES && !call.isRead());
    if (!needsLeader || !nodesAreAlike || isVictim(mapping.node(own))) {
      return clients.send(own, call);
    }
    atLeader.put(
        call,
        clients.sendToAny(
            mapping.atEachNode(own).filter(each -> !isVictim(mapping.node(each))).boxed().toList(),
            call));
    return atLeader.get(call).thenApply(OptionalInt::isPresent);
  }

  private boolean isVictim(String node) {
    return inForce.values().stream().anyMatch(fault -> Victims.of(fault).contains(node));
  }

  private void call(Move.Call call) {
    CompletableFuture<Boolean> succeeded = send(call);
    if (call.success().isEmpty()) {
      catchUp(call.atNanos(), System.nanoTime() + ARRIVAL_NANOS);
      return;
    }
    String node = call.success().get().node();
    pending.add(
        new Made(
            call,
            succeeded.thenApply(ok -> {
              if (!ok) {
                differences.add(node + " served no " + call.operation().f());
              }
              return System.nanoTime();
            })));
  }

  /**
   * Waits for the serving nodes and leaders that the cluster has gained since the last state.
   * Losses are left to the clock, because the cluster may notice them late.
   */
  private void awaitState(SimulatedState state, boolean isFirst) throws InterruptedException {
    Map<String, String> led = new HashMap<>(state.leaders());
    led.values().retainAll(state.serving());
    boolean gained = healed || !leaders.entrySet().containsAll(led.entrySet());
    healed = false;
    leaders = led;
    if (!gained || state.serving().isEmpty()) {
      return;
    }
    Deployment nodes = stage.deployment();
    List<String> serving = state.serving().stream().map(mapping::map).toList();
    Map<String, String> real = new HashMap<>();
    BooleanSupplier reached =
        () -> {
          real.clear();
          real.putAll(nodes.cluster().leaders().toCompletableFuture().join());
          real.values().retainAll(serving);
          return real.keySet().containsAll(led.keySet())
              && nodes.unready(serving).toCompletableFuture().join().isEmpty();
        };
    if (!await(reached, ASK_MILLIS)) {
      differences.add(String.join(" ", state.serving()) + " did not all serve, with a leader");
    } else if (nodesAreAlike) {
      led.keySet().stream()
          .sorted()
          .findFirst()
          .ifPresent(group -> lead(led.get(group), real.get(group), isFirst));
    }
  }

  /** Maps the simulated leader to the real one. */
  private void lead(String simulated, String leader, boolean isFirst) {
    String mapped = mapping.map(simulated);
    if (isFirst) {
      mapping = mapping.with(simulated, leader);
    } else if (!mapped.equals(leader)) {
      differences.add(mapping.original(leader) + " came to lead in place of " + simulated);
      if (!isVictim(mapped) && !isVictim(leader)) {
        mapping = mapping.swapped(mapped, leader);
      }
    }
  }

  private boolean await(BooleanSupplier condition) throws InterruptedException {
    return await(condition, POLL_MILLIS);
  }

  /**
   * Polls a condition. Gives up after a timeout, or if a thread that is blocked in a trap may be
   * keeping the condition false.
   */
  private boolean await(BooleanSupplier condition, long pauseMillis) throws InterruptedException {
    long began = System.nanoTime();
    while (!condition.getAsBoolean()) {
      long now = System.nanoTime();
      if (now - began > TIMEOUT_NANOS + EARLY_NANOS
          || armed().stream()
              .filter(each -> each.hold().isTrap())
              .anyMatch(each -> now - each.reachedAt().orElse(now) > EARLY_NANOS)) {
        return false;
      }
      Thread.sleep(pauseMillis);
    }
    return true;
  }
}
