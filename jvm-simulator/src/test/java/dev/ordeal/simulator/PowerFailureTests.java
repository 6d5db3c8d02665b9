package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What a power failure leaves of files. Each host has a disk with random numbers of its own. */
class PowerFailureTests {
  private static final int HOSTS = 40;

  @Test
  void a_file_holds_what_was_forced_last_however_it_was_written() throws Exception {
    List<String> script = new ArrayList<>();
    for (int i = 0; i < HOSTS; i++) {
      script.addAll(List.of("start n" + i + " Writes random " + i, "wait 100", "power-off n" + i));
      script.addAll(List.of("start n" + i + " Writes hash", "wait 10"));
    }

    List<String> lines = Script.run(script.toArray(new String[0]));

    assertThat(lines.stream().filter(line -> line.contains(": found ")))
        .hasSize(HOSTS)
        .allMatch(line -> lines.contains(line.replace("found", "forced")));
  }

  @Test
  void ext4_keeps_changes_of_names_in_their_order_and_never_an_empty_replacement()
      throws Exception {
    assertThat(outcomesOnExt4("names", 100))
        .containsExactlyInAnyOrder(
            "file=1a old=1o", "file=1a new= old=1o", "file=2b old=1o", "file=2b");
  }

  @Test
  void ext4_commits_all_names_at_a_force_of_any_folder_and_after_five_seconds() throws Exception {
    assertThat(outcomesOnExt4("names-and-force", 100)).containsExactly("file=2b");
    assertThat(outcomesOnExt4("names", 5_100)).containsExactly("file=2b");
  }

  @Test
  void ext4_keeps_appended_data_up_to_a_write_or_a_page() throws Exception {
    assertThat(outcomesOnExt4("append", 100))
        .containsExactlyInAnyOrder(
            "file=10a", "file=10a10b", "file=10a10b4076c", "file=10a10b5000c");
  }

  @Test
  void ext4_tears_an_overwrite_at_a_sector() throws Exception {
    assertThat(outcomesOnExt4("overwrite", 100))
        .containsExactlyInAnyOrder("file=1500a", "file=512b988a", "file=1024b476a", "file=1500b");
  }

  @Test
  void posix_undoes_a_rename_and_later_deletions_until_its_own_folder_or_file_is_forced()
      throws Exception {
    List<String> script = new ArrayList<>();
    for (String each :
        List.of(
            "posix other tmp 21000",
            "posix folder . 100",
            "posix file file 100",
            "posix late tmp 31000",
            "ext4 usual log 100")) {
      script.addAll(
          """
          %1$s %2$s
          start %2$s Writes rename-and-force %3$s
          wait %4$s
          power-off %2$s
          start %2$s Writes show
          wait 10
          """
              .formatted((Object[]) each.split(" ", -1))
              .lines()
              .toList());
    }

    assertThat(Script.run(script.toArray(new String[0])))
        .contains(
            "other: file=1a log=2l new=2b old=1o",
            "folder: file=2b log=2l",
            "file: file=2b log=2l",
            "late: file=2b log=2l",
            "usual: file=2b log=2l");
  }

  private static Set<String> outcomesOnExt4(String changes, int millis) throws Exception {
    List<String> script = new ArrayList<>();
    for (int i = 0; i < HOSTS; i++) {
      script.addAll(List.of("ext4 n" + i, "start n" + i + " Writes " + changes, "wait " + millis));
      script.addAll(List.of("power-off n" + i, "start n" + i + " Writes show", "wait 10"));
    }
    Set<String> outcomes = new TreeSet<>();
    for (String line : Script.run(script.toArray(new String[0]))) {
      if (!line.endsWith(" ended with 0")) {
        outcomes.add(line.replaceFirst("^n\\d+: ", ""));
      }
    }
    return outcomes;
  }
}
