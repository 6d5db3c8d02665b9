package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Time stamps of files. Behind each action stands the second in which it happened. */
class FileTimeTests {
  private static final String[] SCRIPT = {
    "start streams Stamps streams",
    "start channels Stamps channels",
    "start names Stamps names",
    "start folder Stamps folder",
    "start set Stamps set",
    "start all Stamps all",
    "wait 20000"
  };

  private static List<String> seen;

  @BeforeAll
  static void changeFiles() throws Exception {
    seen = Script.run(SCRIPT);
  }

  private static List<String> stamps(String host) {
    String prefix = host + ": ";
    return seen.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  @Test
  void a_file_shows_when_a_program_changed_it() {
    assertThat(stamps("streams"))
        .containsExactly(
            "1 create: 1.0",
            "2 append: 2.0",
            "3 only open: 2.0",
            "4 empty: 4.0",
            "5 write anywhere: 5.0",
            "6 lengthen: 6.0",
            "7 only read: 6.0");
    assertThat(stamps("channels"))
        .containsExactly(
            "1 create: 1.0",
            "2 write: 2.0",
            "3 write anywhere: 3.0",
            "4 gather: 4.0",
            "5 truncate: 5.0",
            "6 map: 5.0",
            "7 force: 7.0",
            "8 transfer to: 8.0",
            "9 transfer from: 9.0",
            "10 write asynchronously: 10.0",
            "11 append: 11.0");
  }

  @Test
  void a_new_file_is_as_old_as_its_creation_and_a_new_name_changes_nothing() {
    assertThat(stamps("names"))
        .containsExactly(
            "1 create: 1.0",
            "2 copy: 2.0",
            "3 create again: 3.0",
            "4 create by a link: 4.0",
            "5 link: 4.0",
            "6 move: 4.0");
  }

  @Test
  void a_folder_shows_when_a_name_in_it_changed() {
    assertThat(stamps("folder"))
        .containsExactly(
            "1 create: 1.0",
            "2 create in it: 2.0",
            "3 write in it: 2.0",
            "4 move in it: 4.0",
            "5 delete in it: 5.0",
            "6 delete nothing: 5.0",
            "7 link in it: 7.0",
            "8 delete by java.io: 8.0",
            "9 create by java.io: 9.0",
            "10 move by java.io: 10.0",
            "11 create folder by java.io: 11.0",
            "12 delete folder: 12.0");
  }

  @Test
  void a_program_can_set_and_copy_time_stamps() {
    assertThat(stamps("set"))
        .containsExactly(
            "1 set by java.io: -5.0", "2 set: 0.1", "3 copy: 0.1", "link: 0.2", "linked: 0.1");
  }

  @Test
  void all_time_stamps_of_a_file_show_its_last_change() {
    assertThat(stamps("all"))
        .contains(
            "before: 0.0",
            "modified: 1.0",
            "created: 1.0",
            "accessed: 1.0",
            "missing: 0",
            "closed: Stream Closed")
        .anyMatch(line -> line.startsWith("by name: 2026-01-01T00:00:01.000"))
        .anyMatch(line -> line.startsWith("record: 2026-01-01T00:00:01.000"));
  }

  @Test
  @Tag("java")
  void they_are_the_same_in_every_run() throws Exception {
    assertThat(SimulatorTester.run(Script.class, List.of("-Xint"), SCRIPT)).isEqualTo(seen);
  }

  @Test
  void they_follow_the_clock_of_the_host() throws Exception {
    assertThat(Script.run("wall n1 60000", "start n1 Stamps all", "wait 1000"))
        .contains("n1: before: 60.0");
  }

  @Test
  void a_file_from_outside_is_as_old_as_the_simulation() throws Exception {
    assertThat(
            Script.run(
                "start n1 Stamps delete",
                "wait 2000",
                // The file system may give it the number of the deleted one.
                "put n1 file",
                "start n1 Stamps show",
                "wait 100"))
        .contains("n1: file: 0.0");
  }
}
