package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maelstrom's options have the same meaning in Ordeal. */
@Tag("linux")
class MaelstromOptionsTests {
  @TempDir private Path store;

  private Result test(String options) {
    List<String> arguments = new ArrayList<>(List.of("test", "--store", store.toString()));
    arguments.addAll(List.of("--bin", "bash src/test/nodes/leader.sh append-txn", "--seed", "1"));
    arguments.addAll(List.of(("-w txn-list-append --time-limit 1 " + options).split(" ", -1)));
    return Result.of(arguments.toArray(String[]::new));
  }

  @Test
  void transactions_must_be_strict_serializable_by_default() {
    assertThat(test("--node-count 1").out()).contains("valid: Strict-serializable");
  }

  @Test
  void the_command_of_a_trial_repeats_its_level_and_its_names() throws IOException {
    Result result = test("--nodes n0,left --consistency-models read-committed,serializable");

    Path run = store.resolve("latest");
    assertThat(result.out()).contains("valid: Serializable");
    assertThat(run.resolve("nodes/left")).isDirectory();
    assertThat(Files.readString(run.resolve("trial.json")))
        .contains("--set names=n0,left", "--set level=serializable");
  }

  @Test
  void names_and_levels_that_cannot_be_used_are_refused() {
    assertThat(test("--nodes n1,n1").err()).contains("two nodes have the name 'n1'");
    assertThat(test("--nodes n1,c1").err()).contains("found 'c1'");
    assertThat(test("--consistency-models serializable,strong-read-committed").err())
        .contains("run a trial for each");
  }
}
