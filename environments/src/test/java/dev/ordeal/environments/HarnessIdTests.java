package dev.ordeal.environments;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HarnessIdTests {

  @Test
  void reads_what_it_writes() {
    HarnessId own = HarnessId.own();

    assertThat(HarnessId.parse(own.toString())).contains(own);
    assertThat(HarnessId.parse(own + "\n")).contains(own);
    assertThat(own.pid()).isEqualTo(ProcessHandle.current().pid());
  }

  @Test
  void a_living_harness_is_not_dead() {
    assertThat(HarnessId.own().isDead()).isFalse();
  }

  @Test
  void a_pid_that_another_process_has_got_since_is_not_the_harness() {
    HarnessId own = HarnessId.own();

    assertThat(new HarnessId(own.pid(), "1", own.host()).isDead()).isTrue();
  }

  @Test
  void an_ended_process_is_dead_also_before_its_parent_has_noticed() throws Exception {
    Process child = new ProcessBuilder("sleep", "60").start();
    HarnessId own = HarnessId.own();

    child.destroyForcibly().waitFor();

    assertThat(new HarnessId(child.pid(), own.start(), own.host()).isDead()).isTrue();
  }

  @Test
  void what_another_host_has_made_is_not_judged() {
    assertThat(new HarnessId(1L << 40, "1", "elsewhere").isDead()).isFalse();
  }

  @Test
  void what_is_no_mark_is_none() {
    assertThat(HarnessId.parse("")).isEmpty();
    assertThat(HarnessId.parse("12@34")).isEmpty();
    assertThat(HarnessId.parse("x@34@host")).isEmpty();
  }
}
