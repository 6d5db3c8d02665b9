package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.runner.scenario.Failure;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuspectCheckTests {
  @Test
  void only_a_failure_that_is_as_severe_replaces_a_suspect() {
    List<Failure> bySeverity =
        List.of(
            new Failure("no-answer", ""),
            new Failure(Failure.CRASH, ""),
            new Failure("nonlinearizable-read", "", "stale read"),
            new Failure("nonlinearizable-read", "", "lost"));

    for (int i = 0; i < bySeverity.size(); i++) {
      Failure worse = bySeverity.get(i);
      for (Failure lesser : bySeverity.subList(0, i)) {
        assertThat(SuspectCheck.replaces(worse, lesser)).as("%s for %s", worse, lesser).isTrue();
        assertThat(SuspectCheck.replaces(lesser, worse)).as("%s for %s", lesser, worse).isFalse();
      }
    }
  }
}
