package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.overlaps.Fields;
import dev.ordeal.recovery.overlaps.Order.Field;
import dev.ordeal.runner.walk.Call;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A write of a flow, with the reads that show its effect for good. Immutable. */
public final class ReadBack {
  private static final int MOST_READS = 3;

  /** What a user needs to read its confirmed write back. Immutable. */
  public static final class Receipt {
    private final ReadBack kind;
    private final Map<Variable, String> values;
    private final FlowRun.Taken write;

    private Receipt(ReadBack kind, Map<Variable, String> values, FlowRun.Taken write) {
      this.kind = kind;
      this.values = Map.copyOf(values);
      this.write = write;
    }

    public ReadBack kind() {
      return kind;
    }

    public FlowRun.Taken write() {
      return write;
    }

    /** Sends the reads and returns their snapshot. The result is empty if any read fails. */
    public Optional<Snapshot> read(Client client) {
      return kind.read(values, client);
    }

    /** Deletes its records, if the tests delete theirs. */
    public void cleanUp(Users users, Client client) {
      List<Step> rest = kind.flow.steps().stream().filter(kind::isAfterReads).toList();
      users.resume(new Flow(rest, Set.of()), values).finish(client, Fit.LACKING);
    }
  }

  /** What one user has read before its write and after it. */
  private record Change(Snapshot before, Snapshot after, List<FlowRun.Taken> steps) {}

  private final Flow flow;
  private final Step write;
  private final List<Step> reads;

  /** The number of the step after which a user waits until its write is read back. */
  private final int pause;

  /** The values that the write changes, as they are without it. */
  private final Map<Field, List<String>> changed = new HashMap<>();

  /** What the fields of each name have held before the write had its effect. */
  private final Map<String, Set<String>> earlier = new HashMap<>();

  /** The status that each read gets after the write. */
  private final Map<Call.Request, Integer> statuses = new HashMap<>();

  private ReadBack(Flow whole, Step write, List<Step> reads, int pause) {
    this.write = write;
    this.reads = reads;
    this.pause = pause;
    int last =
        whole.steps().stream()
            .filter(each -> each.recorded().namesDeletion())
            .mapToInt(Step::number)
            .reduce(pause, Math::max);
    flow = whole.with(whole.steps().stream().filter(each -> each.number() <= last).toList());
  }

  /**
   * Returns a write with the reads that may show it, before that is measured. These are the reads
   * that follow it at once, or else any of its flow that name a record which exists by then.
   */
  static Optional<ReadBack> candidate(Flow flow, int number) {
    List<Step> rest = flow.steps().stream().dropWhile(each -> each.number() != number).toList();
    Predicate<Step> canRead =
        step -> step.isRead() && step.uses().allMatch(each -> each.step() <= number);
    List<Step> next =
        rest.stream().skip(1).takeWhile(Step::isRead).filter(canRead).limit(MOST_READS).toList();
    Set<String> names = new HashSet<>();
    List<Step> reads =
        !next.isEmpty()
            ? next
            : flow.steps().stream()
                .filter(
                    canRead.and(step -> !step.isRefused() && step.subjects().findAny().isPresent()))
                .sorted(Comparator.comparingInt(step -> Math.abs(step.number() - number)))
                .filter(step -> names.add(step.name().name()))
                .limit(MOST_READS)
                .toList();
    return reads.isEmpty() || rest.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ReadBack(
                flow, rest.getFirst(), reads, next.isEmpty() ? number : next.getLast().number()));
  }

  /** Returns whether the tests themselves wait for the effect of the write. */
  public boolean isAwaited() {
    return pause > write.number() && reads.stream().anyMatch(Step::waits);
  }

  /** Returns the steps of a user, up to the reads or else up to the last deletion. */
  public Flow flow() {
    return flow;
  }

  public Step write() {
    return write;
  }

  List<Step> reads() {
    return reads;
  }

  /** Returns whether a step only serves to delete the user's records. */
  public boolean isAfterReads(Step step) {
    return step.number() > pause;
  }

  /** Returns its write, and the steps without which its reads would fail. */
  Stream<Step> shownWrites() {
    Set<Integer> needed = new HashSet<>(Set.of(write.number()));
    reads.stream().flatMap(Step::uses).map(Variable::step).forEach(needed::add);
    for (Step step : flow.steps().reversed()) {
      if (needed.contains(step.number())) {
        step.uses().map(Variable::step).forEach(needed::add);
      }
    }
    return flow.steps().stream().filter(each -> needed.contains(each.number()));
  }

  private Optional<Snapshot> read(Map<Variable, String> values, Client client) {
    List<Variable> written =
        flow.steps().stream()
            .filter(each -> !each.isRead() && !flow.beginning().contains(each.number()))
            .flatMap(each -> Stream.concat(each.subjects(), each.gives().keySet().stream()))
            .distinct()
            .sorted(Comparator.comparingInt(Variable::step).thenComparing(Variable::recorded))
            .toList();
    return Snapshot.take(reads, written, values, client);
  }

  /**
   * Has two users read before and after their writes, and returns it if both see the same change.
   */
  Optional<ReadBack> measured(Users users, Client client) {
    return change(users, client)
        .flatMap(one -> change(users, client).map(other -> measured(one, other)))
        .filter(each -> !each.changed.isEmpty());
  }

  private ReadBack measured(Change one, Change other) {
    ReadBack known = new ReadBack(flow, write, reads, pause);
    one.after.answers().forEach((read, answer) -> known.statuses.put(read, answer.status()));
    one.after
        .common(other.after)
        .values()
        .forEach((field, value) -> {
          if (!one.before.answers().containsKey(field.request())) {
            // The read needs a value that only the write gives.
            if (field.path().equals(Snapshot.STATUS) && value.getFirst().matches("2\\d\\d")) {
              known.changed.put(field, List.of("404"));
            }
          } else if (one.before.value(field).equals(other.before.value(field))
              && !one.before.value(field).equals(value)) {
            known.changed.put(field, one.before.value(field));
          }
        });
    known.changed.forEach((field, value) -> known.earlierOf(field.path()).addAll(value));
    one.steps.stream()
        .flatMap(each -> each.request().first().answer().stream())
        .flatMap(answer -> Fields.ofJson(answer.body()).stream())
        .forEach(json -> json.forEach((path, value) -> known.earlierOf(path).addAll(value)));
    return known;
  }

  private Set<String> earlierOf(String path) {
    return earlier.computeIfAbsent(nameOf(path), any -> new HashSet<>());
  }

  private static String nameOf(String path) {
    return path.endsWith("[].length") ? path : path.replaceFirst(".*\\.", "");
  }

  private Optional<Change> change(Users users, Client client) {
    FlowRun user = users.begin(flow);
    user.advance(client, step -> step.number() < write.number());
    if (!user.hasWorked() || user.next().filter(write::equals).isEmpty()) {
      return Optional.empty();
    }
    user.request(client.now()); // That makes up the values of the write.
    Optional<Snapshot> before = read(user.values(), client);
    Optional<Receipt> receipt = writeAndRead(user, client);
    Optional<Snapshot> after = receipt.flatMap(each -> steady(each, client));
    List<FlowRun.Taken> steps = user.taken();
    user.finish(client, Fit.LACKING);
    return before.flatMap(first -> after.map(second -> new Change(first, second, steps)));
  }

  /** Reads twice, and leaves out what a read changes, such as a counter of views. */
  private static Optional<Snapshot> steady(Receipt receipt, Client client) {
    return receipt.read(client).flatMap(one -> receipt.read(client).map(one::common));
  }

  /** Returns the values that two users both read now, or nothing if their writes do not show. */
  public static Optional<Snapshot> usual(List<Receipt> two, Client client) {
    return steady(two.getFirst(), client)
        .flatMap(one -> two.getLast().read(client).map(one::common))
        .filter(two.getFirst().kind::isShownIn);
  }

  /** Returns the receipt of a user whose last step was the write, if all its answers were usual. */
  public Optional<Receipt> receiptOf(FlowRun user) {
    List<FlowRun.Taken> taken = user.taken();
    return Optional.of(taken)
        .filter(any -> !taken.isEmpty() && taken.getLast().step().equals(write) && user.hasWorked())
        .filter(any ->
            taken.stream()
                .allMatch(each ->
                    each.fit() == Fit.USUAL || (each.step().isRead() && !each.step().waits())))
        .map(any -> new Receipt(this, user.values(), taken.getLast()));
  }

  /** Takes a new user through the write and its reads, and returns its receipt. */
  public Optional<Receipt> write(Users users, Client client) {
    return writeAndRead(users.begin(flow), client);
  }

  private Optional<Receipt> writeAndRead(FlowRun user, Client client) {
    user.advance(client, step -> step.number() <= write.number());
    Optional<Receipt> receipt = receiptOf(user);
    user.advance(client, step -> receipt.isPresent() && !isAfterReads(step));
    return receipt;
  }

  /**
   * Returns whether the reads show the write at all. A record may expire, or leave a list's page.
   */
  private boolean isShownIn(Snapshot seen) {
    return statuses.keySet().stream()
            .allMatch(read -> seen.answers().get(read).status() == statuses.get(read))
        && changed.entrySet().stream()
            .anyMatch(each ->
                !seen.value(each.getKey()).isEmpty()
                    && !seen.value(each.getKey()).equals(each.getValue()));
  }

  /** Compares what a user reads with what other users read after the same write. */
  public Effect effectIn(Snapshot seen, Snapshot usual) {
    List<Effect> all =
        usual.values().entrySet().stream()
            .map(each ->
                Effect.of(
                    each.getKey(),
                    seen.value(each.getKey()),
                    each.getValue(),
                    earlier.getOrDefault(nameOf(each.getKey().path()), Set.of())))
            .toList();
    // The other values of an answer with another status say nothing.
    return all.stream()
        .filter(
            each -> each.kind() != Effect.Kind.ONCE && each.field().path().equals(Snapshot.STATUS))
        .findFirst()
        .orElseGet(() -> Collections.max(all, Comparator.comparing(Effect::kind)));
  }

  /**
   * Returns whether a missing value may be on another page of a list.
   *
   * @param later what a user reads who has written since then
   */
  public boolean mayBeOnOtherPage(Effect missing, Snapshot seen, Snapshot later) {
    Call.Request name = missing.field().request();
    return missing.field().path().startsWith(Snapshot.WRITTEN)
        && reads.stream()
            .filter(read -> read.name().equals(name))
            .flatMap(Step::subjects)
            .allMatch(each -> flow.beginning().contains(each.step()))
        && seen.answers().get(name).isListLike(later.answers().get(name));
  }

  /** Returns whether two answers to the write name different records. */
  public boolean nameTwoRecords(Answer one, Answer other) {
    return write.accepts(one)
        && write.accepts(other)
        && write.gives().values().stream()
            .anyMatch(each -> !each.find(one).equals(each.find(other)));
  }
}
