package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a program forced or locked on its disk. */
class DiskTests {
  @Test
  void files_that_were_forced_in_any_way_outlive_a_power_failure() throws Exception {
    assertThat(
            Script.run(
                "start n1 Disk force",
                "wait 1000",
                "power-off n1",
                "start n1 Disk list",
                "wait 100"))
        .contains("n1: wrote", "n1: [asynchronous, dsync, mapped, rwd, tmp]");
  }

  @Test
  void a_file_that_replaced_another_one_unforced_is_empty_after_a_power_failure() throws Exception {
    assertThat(
            Script.run(
                "start n1 Disk replace",
                "wait 100",
                "power-off n1",
                "start n1 Disk size",
                "wait 100"))
        .contains("n1: size 0");
  }

  /** Fails the force of the second page, takes these steps, and reads the file after power loss. */
  private static List<String> afterFailedForce(String... steps) throws Exception {
    List<String> script =
        new ArrayList<>(List.of("start n1 Disk pages", "wait 150", "unable n1", "wait 500"));
    script.addAll(List.of(steps));
    script.addAll(List.of("power-off n1", "start n1 Disk content", "wait 100"));
    return Script.run(script.toArray(new String[0]));
  }

  @Test
  void a_force_that_fails_loses_its_data_for_good() throws Exception {
    assertThat(afterFailedForce())
        .contains("n1: page 2: Input/output error", "n1: page 3 forced", "n1: pages 1 0 3");
  }

  @Test
  void the_data_of_a_failed_force_is_kept_if_it_is_written_again() throws Exception {
    assertThat(afterFailedForce("start n1 Disk rewrite", "wait 100"))
        .contains("n1: page 2: Input/output error", "n1: pages 1 2 3");
  }

  @Test
  void a_disk_can_be_slow_or_full() throws Exception {
    assertThat(Script.run("slow n1", "start n1 Disk pages", "wait 500", "full n1", "wait 900"))
        .contains("n1: page 1 forced slowly", "n1: page 3: No space left on device");
  }

  @Test
  void the_power_of_a_native_database_cannot_fail() throws Exception {
    assertThat(Script.run("start n1 Disk native", "wait 100", "power-off n1"))
        .contains(
            "problem: n1: its power cannot fail, since it is unknown what"
                + " /nowhere/librocksdbjni.so has synced to the disk");
  }

  @Test
  void a_lock_ends_with_its_process() throws Exception {
    assertThat(
            Script.run(
                "start n1 Disk lock",
                "wait 100",
                "kill n1",
                "start n1 Disk lock-asynchronously",
                "wait 100",
                "kill n1",
                "start n1 Disk lock",
                "wait 100"))
        .filteredOn("n1: locked true"::equals)
        .hasSize(3);
  }

  @Test
  void a_file_that_keeps_changing_loses_at_most_twenty_seconds() throws Exception {
    assertThat(
            Script.run(
                "host n1",
                "wait 500",
                "start n1 Disk log",
                "wait 59000",
                "power-off n1",
                "start n1 Disk size",
                "wait 100"))
        .contains("n1: size 40");
  }

  @Test
  void a_full_disk_spares_files_outside_its_folder() throws Exception {
    assertThat(Script.run("full n1", "start n1 Disk outside", "wait 100")).contains("n1: size 1");
  }

  @Test
  void a_slow_disk_holds_up_dsync_writes_and_a_force_on_it_can_be_interrupted() throws Exception {
    assertThat(
            Script.run(
                "slow n1",
                "slow n3",
                "start n1 Disk through",
                "start n2 Disk through",
                "start n3 Disk interrupt",
                "wait 390"))
        .contains("n2: wrote", "n3: closed by the interrupt")
        .doesNotContain("n1: wrote");
  }
}
