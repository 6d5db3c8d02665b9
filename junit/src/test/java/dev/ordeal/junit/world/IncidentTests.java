package dev.ordeal.junit.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordeal.runner.phases.Victims;
import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.Scheduled;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IncidentTests {
  private static final List<Trigger> MOMENTS =
      Stream.of(
              "at 3s",
              "after shop1 log \"*Caused by*\" #2",
              "before db send \"H* to shop\" #40",
              "before db send \"H* to shopping\" #3",
              "before shop1 send \"main* to db\" #9",
              "before shop1 send \"main* to kafka after db\" #1",
              "after db fsync \"a: b\" #1")
          .map(TestFault.READER::trigger)
          .toList();

  private static final List<TestFault> FAULTS =
      Stream.concat(TestFault.STEPS.stream(), Stream.of("clock", "loss", "wipe"))
          .map(TestFault::named)
          .toList();

  private final Sends sends = new Sends(node -> node.replaceAll("\\d", ""));

  private String drawn(long seed, int run) {
    List<Scheduled> all =
        new IncidentDraw(seed, run, sends, MOMENTS, List.of())
            .of(FAULTS, List.of(List.of("shop1", "shop2")));
    assertThat(all).hasSize(1);
    return StepText.of(all.get(0));
  }

  @Test
  void every_second_run_tries_the_next_suspect_whatever_the_seed() {
    for (int seed = 0; seed < 50; seed++) {
      assertThat(drawn(seed, 1))
          .startsWith("before shop1 send \"main* to kafka after db\" #1: kill shop1 for");
      assertThat(drawn(seed, 3)).endsWith("after db\" #1: pause shop1 for 65s");
      assertThat(drawn(seed, 5))
          .matches("before db send \"H\\* to shop\" #\\d+: reset shop1 shop2");
      assertThat(drawn(seed, 7)).matches(".*main\\* to db\" #\\d: kill shop1 for .*");
    }
  }

  @Test
  void a_send_is_a_turn_if_its_thread_last_wrote_to_another_service() {
    List<String> kinds = new ArrayList<>();
    for (String send : List.of("a db", "b kafka1", "a db", "a kafka1", "a kafka2")) {
      for (boolean after : List.of(false, true)) {
        ProgramEvent event =
            sends.routed(
                new ProgramEvent(
                    "shop1",
                    after,
                    ProgramEvent.Kind.SEND,
                    send.charAt(0) + "1",
                    Optional.of(send.substring(2))));
        EventKind kind = Sends.kind(event).orElseThrow();
        assertThat(kind.matches(event)).isTrue();
        if (after) {
          kinds.add(kind.pattern());
        }
      }
    }

    assertThat(kinds)
        .containsExactly(
            "a* to db", "b* to kafka", "a* to db", "a* to kafka after db", "a* to kafka");
  }

  @Test
  void every_drawn_fault_hits_its_victims_only_and_is_read_as_it_was_written() {
    List<String> shops = List.of("shop1", "shop2");
    for (int seed = 0; seed < 500; seed++) {
      for (Scheduled incident :
          new IncidentDraw(seed, seed, sends, MOMENTS, List.of()).of(FAULTS, List.of(shops))) {
        String line = StepText.of(incident);
        assertThat(StepText.of(TestFault.read(line))).isEqualTo(line);
        assertThat(
                incident.action() instanceof WalkStep.Inject any
                    ? Victims.of(any.injection())
                    : incident.action().nodes())
            .isNotEmpty()
            .isSubsetOf(shops);
      }
    }
  }

  @Test
  void later_runs_have_more_faults_of_fewer_kinds() {
    List<List<Scheduled>> runs =
        IntStream.range(0, 100)
            .mapToObj(seed ->
                new IncidentDraw(seed, 50, sends, MOMENTS, List.of())
                    .of(FAULTS, List.of(List.of("shop1", "shop2"))))
            .toList();

    assertThat(runs)
        .anyMatch(run -> run.size() > 8)
        .allMatch(run -> run.stream().map(TestFault::of).distinct().count() <= 3);
    assertThat(runs.stream().flatMap(List::stream).map(TestFault::of)).containsAll(FAULTS);
  }

  @Test
  void a_wrong_line_is_told_what_would_be_right() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestFault.read("at 1s: kill shop"))
        .withMessageContaining("kill shop1 for 2s");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestFault.read("at 1s: kil shop for 1s"))
        .withMessageContaining("kill");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestFault.read("soon: reset shop"))
        .withMessageContaining("at 1.5s");
  }
}
