package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The files of a Linux program are on the disk of its host. Each test has hosts of its own in one
 * simulation.
 */
class LinuxDiskTests {
  private static final String SHOW = " grep -r .";
  private static final int EXT4_HOSTS = 8;
  @TempDir static Path programs;
  @TempDir static Path outside;
  @TempDir static Path prepared;
  private static List<String> lines;

  @BeforeAll
  static void simulate() throws Exception {
    String stores = " " + LinuxSources.compile("stores.c", programs) + " ";
    Files.writeString(outside.resolve("mine"), "mine");
    Path script =
        Files.writeString(
            programs.resolve("lists"),
            """
            #!/bin/sh -e
            cd /tmp; sleep 1
            printf '#!/bin/sh\\necho $0 $1' > b; : > c; : > a
            chmod 700 b; ./b word; ls -U; pwd -P
            """);
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    List<String> steps =
        new ArrayList<>(
            List.of(
                "watch events",
                "exec events" + stores + "replaces",
                "exec power" + stores + "writes",
                "exec kill" + stores + "writes",
                "exec errors" + stores + "suffers",
                "exec strays" + stores + "strays " + outside + " " + outside.resolve("mine"),
                "exec own mkdir -p " + outside.resolve("data"),
                "exec key stat -c %a " + script,
                "exec up env -C /node/tmp realpath ..",
                "exec refused" + stores + "refused",
                "exec aborts" + stores + "aborts",
                "exec lists " + script,
                "exec reserves" + stores + "reserves",
                "wait 500",
                "full reserves",
                "exec reserves" + stores + "reserves",
                "full errors",
                "unable errors",
                "power-off power",
                "exec power" + SHOW,
                "exec kill" + SHOW,
                "wait 2000",
                "exec lists stat -c %a,%U,%Y /tmp/b"));
    for (int i = 0; i < EXT4_HOSTS; i++) {
      String host = "ext" + i;
      steps.addAll(
          List.of(
              "ext4 " + host,
              "exec " + host + stores + "replaces",
              "wait 100",
              "power-off " + host,
              "exec " + host + SHOW,
              "wait 100",
              "exec " + host + " find -type f ! -perm 600",
              "wait 100"));
    }
    for (String file : List.of("a/moved", "full/kept", "changed", "deleted", "untouched")) {
      Files.createDirectories(prepared.resolve(file).getParent());
      Files.writeString(prepared.resolve(file), "old\n");
    }
    Path changes =
        Files.writeString(
            programs.resolve("changes"),
            "cd data; mv a b; rm deleted; rmdir full 2>&-; echo new > changed; echo *");
    steps.addAll(
        List.of(
            "prepare db " + prepared,
            "exec db sh " + changes,
            "wait 100",
            "power-off db",
            "exec db" + SHOW,
            "wait 100"));
    steps.addAll(
        List.of(
            "exec late" + stores + "crashes late",
            "exec handled" + stores + "crashes handled",
            "wait 3000",
            "notes"));
    lines = Script.run(steps.toArray(String[]::new));
    assertThat(lines).noneMatch(line -> line.startsWith("problem: "));
  }

  private static List<String> printedBy(String hosts) {
    return lines.stream()
        .filter(line -> line.matches(hosts + ": .*"))
        .map(line -> line.split(": ", 2)[1])
        .toList();
  }

  @Test
  void a_power_failure_takes_back_what_was_not_forced() {
    assertThat(printedBy("power"))
        .containsExactly(
            "copied:old",
            "dsync:new",
            "flag:new",
            "mapped:old",
            "mprotect:old",
            "msync:new",
            "passed:old",
            "sent:old",
            "truncated:old",
            "written:old");
    assertThat(printedBy("kill"))
        .containsExactly(
            "copied:new",
            "dsync:new",
            "flag:new",
            "mapped:new",
            "mprotect:new",
            "msync:new",
            "passed:new",
            "sent:new",
            "unforced:new",
            "written:new");
  }

  @Test
  void ext4_may_forget_the_last_changes_of_names() {
    assertThat(printedBy("ext\\d"))
        .hasSizeBetween(1, EXT4_HOSTS - 1)
        .isSubsetOf("next:old", "state:old");
  }

  @Test
  void changes_are_events() {
    assertThat(lines)
        .containsSubsequence(
            Stream.of("CREATE next", "FSYNC next", "TRUNCATE next", "RENAME state", "DELETE state")
                .flatMap(event -> Stream.of("before " + event, "after " + event))
                .toList());
  }

  @Test
  void a_full_disk_takes_only_what_has_space_and_a_failing_one_does_not_force() {
    assertThat(printedBy("errors"))
        .containsExactly("4092", "No space left on device", "8192", "Input/output error");
  }

  @Test
  void the_crash_of_a_child_is_a_defect_but_not_a_crash_after_an_error_of_the_disk() {
    assertThat(lines).contains("errors ended with 134");
    assertThat(printedBy("CRASH"))
        .containsExactlyInAnyOrder(
            "on aborts, stores was killed by SIGABRT",
            "on refused, stores was killed by SIGABRT",
            "on late, stores was killed by SIGSEGV",
            "on handled, stores was killed by SIGABRT");
  }

  @Test
  void a_refused_call_is_offered_as_a_cause_only_shortly_before_a_crash() {
    assertThat(lines)
        .filteredOn(line -> line.contains("possible cause") && line.contains("kcmp"))
        .containsExactly(
            "note: a possible cause: shortly before stores failed on refused, it found that the simulation refuses the system call kcmp");
  }

  @Test
  void paths_order_and_attributes_are_of_the_simulation_and_outlive_a_program() {
    assertThat(printedBy("lists"))
        .containsExactly(
            "./b word",
            "a",
            "b",
            "c",
            "/tmp",
            "700,ordeal," + Instant.parse("2026-01-01T00:00:01Z").getEpochSecond());
  }

  @Test
  void files_outside_its_folder_can_only_be_read() {
    assertThat(printedBy("strays"))
        .hasSize(18)
        .startsWith("done")
        .containsOnlyOnce("done")
        .containsOnly(
            "done", "Read-only file system", "Invalid cross-device link", "Bad file descriptor");
    assertThat(outside.toFile().list()).containsExactly("mine");
    assertThat(outside.resolve("mine")).hasContent("mine");
    assertThat(printedBy("note")).anyMatch(note -> note.contains(outside + "/mine"));
  }

  @Test
  void a_real_folder_in_tmp_does_not_replace_the_one_that_a_command_names() {
    assertThat(lines).contains("own ended with 0");
    assertThat(outside.resolve("data")).doesNotExist();
  }

  @Test
  void a_private_file_shows_as_private() {
    assertThat(printedBy("key")).containsExactly("700");
  }

  @Test
  void a_folder_named_tmp_is_like_any_other() {
    assertThat(printedBy("up")).containsExactly("/node");
  }

  @Test
  void prepared_files_act_as_if_they_had_long_been_on_the_disk() {
    assertThat(printedBy("db"))
        .containsExactly(
            "b changed full untouched",
            "data/b/moved:old",
            "data/changed:old",
            "data/full/kept:old",
            "data/untouched:old");
    assertThat(prepared.resolve("changed")).hasContent("old");
  }

  @Test
  void space_beyond_the_end_of_a_file_stays_reserved_after_a_restart() {
    assertThat(printedBy("reserves")).containsExactly("done", "done");
  }
}
