package dev.ordeal.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.FaultWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DiagramTests {
  private static final long MILLI = 1_000_000;

  /** Returns an operation; the index of an event is its time in milliseconds. */
  private static ReportedOperation operation(int process, String label, long call, long end) {
    boolean open = end == FaultWindow.NEVER;
    return new ReportedOperation(
        Integer.toString(process),
        "n1",
        label,
        open ? "open" : "ok",
        call,
        call * MILLI,
        open ? -1 : end,
        open ? FaultWindow.NEVER : end * MILLI,
        "");
  }

  private static LinearizationPoint point(
      ReportedOperation operation, String before, String after) {
    return new LinearizationPoint(
        operation, operation.callIndex(), operation.callNanos(), before, after);
  }

  private Diagram even(
      ReportedOperation error, List<ReportedOperation> all, List<LinearizationPoint> points) {
    return DiagramLayout.of(error, all, points, new EvenScale(error, all, points));
  }

  @Test
  void shows_a_stale_read_on_a_phone() {
    ReportedOperation write = operation(1, "write 33", 10, 20);
    ReportedOperation overwrite = operation(2, "cas 33→34", 30, 40);
    ReportedOperation read = operation(3, "read → 33", 9_000, 9_010);

    Diagram diagram =
        even(
            read,
            List.of(write, overwrite, read),
            List.of(point(write, "null", "33"), point(overwrite, "33", "34")));

    assertThat(diagram.width()).isLessThan(330);
    assertThat(diagram.bars()).allMatch(Diagram.Bar::inside);
    assertThat(diagram.strips().get(0).stretches())
        .extracting(Diagram.Stretch::label)
        .containsExactly("", "33", "34");
    assertThat(diagram.line().split(" ")).hasSize(2);
  }

  @Test
  void keeps_the_order_of_events_and_the_room_for_labels() {
    for (int seed = 0; seed < 200; seed++) {
      List<ReportedOperation> all = random(new Random(seed));
      List<LinearizationPoint> points =
          all.stream().skip(1).map(each -> point(each, "a", each.label())).toList();

      Diagram diagram = even(all.get(0), all, points);

      EvenScale scale = new EvenScale(all.get(0), all, points);
      for (ReportedOperation one : all) {
        for (ReportedOperation other : all) {
          if (one.returned() && one.returnNanos() < other.callNanos()) {
            assertThat(scale.end(one)).as("seed %d", seed).isLessThan(scale.call(other));
          }
        }
      }
      for (Diagram.Bar bar : diagram.bars()) {
        assertThat(bar.inside()).as("seed %d: %s", seed, bar).isTrue();
        assertThat(bar.labelX() + Diagram.textWidth(bar.label()))
            .as("seed %d: %s", seed, bar)
            .isLessThanOrEqualTo(bar.x() + bar.width());
      }
    }
  }

  /** Returns a few operations of four clients, which overlap at random. */
  private static List<ReportedOperation> random(Random random) {
    List<ReportedOperation> all = new ArrayList<>();
    long time = 0;
    for (int i = 0; i < 8; i++) {
      time += 1 + random.nextInt(20);
      boolean open = random.nextInt(8) == 0;
      long end = open ? FaultWindow.NEVER : time + 1 + random.nextInt(60);
      all.add(operation(i, "write " + random.nextInt(10_000), time, end));
    }
    all.sort(Comparator.comparingLong(ReportedOperation::callNanos));
    return all;
  }
}
