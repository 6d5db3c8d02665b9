package dev.ordeal.harness.world.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IncidentTests {
  private static final List<Moment> MOMENTS =
      Stream.of(
              "at 3s",
              "after shop1 log \"*Caused by*\" #2",
              "before db send \"H*\" #40",
              "after db fsync \"a: b\" #1")
          .map(Moment::read)
          .toList();

  @Test
  void every_drawn_fault_hits_its_victims_only_and_is_read_as_it_was_written() {
    List<String> shops = List.of("shop1", "shop2");
    for (int seed = 0; seed < 500; seed++) {
      for (Incident incident :
          new IncidentDraw(seed, MOMENTS, List.of()).of(List.of(Harm.values()), List.of(shops))) {
        assertThat(Incident.read(incident.words())).isEqualTo(incident);
        assertThat(incident.nodes()).isNotEmpty().isSubsetOf(shops);
      }
    }
  }

  @Test
  void a_wrong_line_is_told_what_would_be_right() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Incident.read("at 1s: kill shop"))
        .withMessageContaining("kill shop1 for 2s");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Incident.read("at 1s: kil shop for 1s"))
        .withMessageContaining("kill");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Incident.read("soon: reset shop"))
        .withMessageContaining("at 1.5s");
  }
}
