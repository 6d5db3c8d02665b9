package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class NeedsTests {
  private static Needs.Check<IOException> throwing(Exception e) {
    return () -> {
      if (e instanceof IOException missing) {
        throw missing;
      }
      throw (RuntimeException) e;
    };
  }

  @Test
  void returns_a_tool_that_is_there() {
    assertThat(Needs.jdk25(() -> "java")).isEqualTo("java");
  }

  @Test
  void skips_with_the_reason_why_a_tool_is_missing() {
    assertThatThrownBy(() ->
            Needs.check(
                Prerequisite.DOCKER, IOException.class, throwing(new IOException("no engine"))))
        .isInstanceOf(TestAbortedException.class)
        .hasMessage("DOCKER: no engine");
  }

  @Test
  void does_not_skip_if_the_check_itself_is_broken() {
    Exception bug = new IllegalStateException("a bug");

    assertThatThrownBy(() -> Needs.check(Prerequisite.DOCKER, IOException.class, throwing(bug)))
        .isSameAs(bug);
  }
}
