package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import org.example.versioned.VersionedFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Actions on the command line, from the search to real processes. */
class ActionCommandTests {
  @TempDir private Path folder;

  private Result ordeal(String words) {
    return Result.of((words + " --store=" + folder).split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          explore --nemesis=walk,action:snapshot             | lacks the action 'snapshot': it has upgrade, rollback, compact
          explore --nemesis=walk,action:members              | lacks the action 'members'
          explore --nemesis=action:compact                   | add 'walk' to --nemesis
          explore --nemesis=walk,action --set=actions=false  | actions=false turns off
          test --on=sim --nemesis=kill,action:upgrade        | steps of a walk
          test --on=sim --nemesis=walk,action:rollback       | needs the action 'upgrade'
          """)
  void an_impossible_action_is_refused_by_name(String command, String why) throws IOException {
    Result result = ordeal(command + " --target=" + VersionedFile.write(folder, "plain", "plain"));

    assertThat(result.err()).hasLineCount(1).contains(why);
    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
  }

  @Tag("commands")
  @Tag("nightly")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          plain    | forgets  | upgrade n1          | the old version passes
          in-place | in-place | maintain compact n1 | the old version fails too
          """)
  void a_search_finds_a_planted_weakness_and_real_processes_confirm_it(
      String first, String next, String step, String withoutUpgrade) throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    Result found =
        ordeal(
            "explore --nemesis=walk,kill,action:compact --seed=1 --threads=1 --stop-after=1 --target="
                + VersionedFile.write(folder, first, next));

    assertThat(found.out() + found.err()).contains("Without the upgrade, " + withoutUpgrade);
    Path scenario = folder.resolve("explore/latest/shrunk.scenario");
    assertThat(scenario).content(UTF_8).contains(step);
    Result real = ordeal("replay --on=local " + scenario);
    assertThat(real.exitCode()).as(real.out() + real.err()).isEqualTo(1);
  }

  @Tag("commands")
  @Tag("nightly")
  @Test
  void a_search_whose_task_never_succeeds_is_not_green() throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    Path file = VersionedFile.write(folder, "plain", "plain");
    Result result =
        ordeal(
            "explore --nemesis=walk,kill,action:misspelt --seed=1 --seeds=4 --threads=1 --target="
                + file);

    assertThat(result.out()).contains("The action 'misspelt' failed in all");
    assertThat(result.exitCode()).isEqualTo(ExitCode.UNKNOWN);
  }
}
