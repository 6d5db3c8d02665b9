package dev.ordeal.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Composition;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the checkers of weak promises with their definitions, by brute force on small histories.
 */
class WeakPromisesTests {
  private static final int HISTORIES = 4_000;
  private static final int NODES = 3;
  private static final long MILLI = 1_000_000L;
  private static final Duration WITHIN = Duration.ofMillis(3);

  /** Draws a history of one register, in which values may repeat and reads return anything. */
  private static History draw(long seed, int changes, boolean hasUniqueValues) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Event> events = new ArrayList<>();
    Map<Integer, Operation> open = new TreeMap<>();
    int[] processes = {0, 1, 2};
    long written = 0;
    for (int left = changes + 4; left > 0 || !open.isEmpty(); ) {
      int node = random.nextInt(NODES);
      Operation operation = open.remove(node);
      EventType type = EventType.INVOKE;
      if (operation != null) {
        boolean isRead = operation.f().equals("read");
        int lot = random.nextInt(8);
        type = lot == 0 ? EventType.FAIL : lot == 1 && !isRead ? EventType.INFO : EventType.OK;
        long value =
            Math.max(0, written - random.nextInt(4) / 2 + (random.nextInt(20) == 0 ? 1 : 0));
        operation =
            isRead && value > 0
                ? operation.withValue(hasUniqueValues ? value : 1 + value % 2)
                : operation;
      } else if (left-- > 0) {
        operation = new Operation("read", "k", null);
        if (left >= 4 && random.nextInt(4) > 0) {
          written++;
          operation =
              hasUniqueValues || random.nextInt(5) > 0
                  ? new Operation("write", "k", hasUniqueValues ? written : 1 + written % 2)
                  : new Operation("delete", "k", null);
        }
        open.put(node, operation);
      } else {
        continue;
      }
      events.add(
          new Event(
              events.size(),
              events.size() * MILLI,
              processes[node],
              type,
              operation,
              "n" + node,
              null));
      processes[node] += type == EventType.INFO ? NODES : 0;
    }
    return new History(events);
  }

  private static List<Call> reads(History history) {
    return history.calls().stream()
        .filter(call -> call.operation().f().equals("read") && call.outcome() == Call.Outcome.OK)
        .toList();
  }

  private static List<Call> writes(History history) {
    return history.calls().stream()
        .filter(call -> !call.operation().f().equals("read") && call.outcome() != Call.Outcome.FAIL)
        .toList();
  }

  private static <T> Stream<List<T>> orders(List<T> all) {
    return all.isEmpty()
        ? Stream.of(List.of())
        : all.stream()
            .flatMap(first ->
                orders(all.stream().filter(each -> !each.equals(first)).toList())
                    .map(rest -> Stream.concat(Stream.of(first), rest.stream()).toList()));
  }

  private static boolean agreesWithTime(List<Call> order) {
    return IntStream.range(0, order.size())
        .allMatch(at ->
            order.subList(at, order.size()).stream()
                .allMatch(later ->
                    later.indeterminate() || later.returnIndex() > order.get(at).callIndex()));
  }

  /** A write of unknown outcome that never happened is one that comes last. */
  private static boolean isRegular(History history) {
    return reads(history).stream()
        .allMatch(read ->
            orders(Stream.concat(Stream.of(read), writes(history).stream()).toList())
                .filter(WeakPromisesTests::agreesWithTime)
                .anyMatch(order ->
                    Objects.equals(
                        read.result(),
                        order.indexOf(read) == 0
                            ? null
                            : order.get(order.indexOf(read) - 1).operation().value())));
  }

  private static boolean isWritten(History history) {
    return reads(history).stream()
        .allMatch(read ->
            read.result() == null
                || writes(history).stream()
                    .anyMatch(write ->
                        write.callIndex() < read.returnIndex()
                            && read.result().equals(write.operation().value())));
  }

  /** Tries each write as the winner, and the empty register if no write is certain. */
  private static boolean converges(History history) {
    List<Call> all = reads(history);
    List<Call> late =
        all.stream()
            .filter(read ->
                all.stream()
                    .noneMatch(next ->
                        next.node().equals(read.node()) && next.callIndex() > read.callIndex()))
            .filter(read ->
                Stream.concat(Stream.of(0L), writes(history).stream().map(Call::returnTime))
                    .allMatch(end -> read.callTime() - end >= WITHIN.toNanos()))
            .toList();
    boolean mayBeEmpty =
        writes(history).stream().allMatch(Call::indeterminate)
            || late.size() < all.stream().map(Call::node).distinct().count();
    return isWritten(history)
        && (writes(history).stream()
                .anyMatch(winner ->
                    late.stream()
                        .allMatch(
                            read -> Objects.equals(read.result(), winner.operation().value())))
            || (mayBeEmpty && late.stream().allMatch(read -> read.result() == null)));
  }

  private static void compare(Checker checker, Predicate<History> holds) {
    Map<Verdict.Status, Integer> counts = new EnumMap<>(Verdict.Status.class);
    for (long seed = 0; seed < HISTORIES; seed++) {
      History history = draw(seed, (int) (1 + seed % 4), seed % 3 > 0);
      Verdict verdict = checker.check(history, Budget.DEFAULT);
      counts.merge(verdict.status(), 1, Integer::sum);

      assertThat(verdict.status() != Verdict.Status.INVALID)
          .as("seed %s: %s", seed, verdict.reason())
          .isEqualTo(holds.test(history));
    }
    assertThat(counts.get(Verdict.Status.VALID)).isGreaterThan(HISTORIES / 40);
    assertThat(counts.get(Verdict.Status.INVALID)).isGreaterThan(HISTORIES / 40);
  }

  @Test
  void a_history_is_regular_if_each_read_alone_fits_an_order_of_the_writes() {
    compare(Invariants.named("regular"), WeakPromisesTests::isRegular);
  }

  @Test
  void a_value_is_written_if_its_write_has_begun() {
    compare(Invariants.named("written"), WeakPromisesTests::isWritten);
  }

  @Test
  void nodes_converge_if_their_last_reads_have_one_winner() {
    compare(
        new Composition(List.of(new Convergence(WITHIN), Invariants.named("written"))),
        WeakPromisesTests::converges);
  }

  @Test
  void a_regular_register_may_show_a_new_value_and_then_the_old_one_only_during_the_write() {
    Told during =
        new Told()
            .ok("write", 1L, 1L)
            .invoke(0, "write", 2L)
            .ok("read", null, 2L)
            .ok("read", null, 1L);

    assertThat(during.copy().end(0, EventType.OK, 2L).judgedBy("regular")).startsWith("valid");
    assertThat(during.end(0, EventType.OK, 2L).ok(1, "read", null, 1L).judgedBy("regular"))
        .isEqualTo(
            "invalid: Stale read: process 1 read 1 from the register, 100 ms after 2 had been written.");
  }

  @Test
  void reads_that_come_too_soon_or_during_a_fault_show_no_convergence() {
    Checker checker = new Convergence(Duration.ofMillis(50));
    Told written = new Told().ok("write", 1L, 1L);
    Told cut =
        written
            .copy()
            .invoke(Event.NEMESIS, "start-partition", null)
            .end(Event.NEMESIS, EventType.INFO, null);
    Told healed =
        cut.copy()
            .invoke(Event.NEMESIS, "stop-partition", null)
            .end(Event.NEMESIS, EventType.INFO, null);

    assertThat(written.ok("read", null, 1L).judgedBy(new Convergence(Duration.ofSeconds(1))))
        .startsWith("unknown");
    assertThat(cut.ok("read", null, 1L).ok("read", null, null).judgedBy(checker))
        .startsWith("unknown");
    assertThat(healed.copy().ok("read", null, 1L).judgedBy(checker)).startsWith("valid");
    assertThat(healed.ok("read", null, 1L).ok("read", null, null).judgedBy(checker))
        .startsWith("invalid: No convergence");
  }

  @Test
  void a_client_that_reads_its_only_write_has_kept_its_session() {
    assertThat(new Told().ok(0, "write", 1L, 1L).ok(0, "read", null, 1L).judgedBy("sessions"))
        .startsWith("valid");
    assertThat(new Told().ok(0, "write", 1L, 1L).ok(1, "read", null, 1L).judgedBy("sessions"))
        .startsWith("unknown");
  }
}
