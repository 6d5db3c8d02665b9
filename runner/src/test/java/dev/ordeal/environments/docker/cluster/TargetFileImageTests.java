package dev.ordeal.environments.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.Image;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulation runs the image of a target file, here with a script that lies beside the file. */
class TargetFileImageTests {
  private static final String DEBIAN = "debian:bookworm-slim";

  /** Finds no earlier data if the image sets FORMAT. */
  private static final String SERVER =
      """
      use IO::Socket::INET;
      $SIG{TERM} = sub { exit };
      $> == $ARGV[1] && chdir $ARGV[0] or die "wrong user or folder";
      $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 9);
      while ($client = $server->accept) {
        ($key, $value) = <$client> =~ m{ /(\\w*)/?(\\S*)};
        1 while <$client> =~ /\\S/;
        $file = "$ENV{FORMAT}-$key";
        if ($value ne "") { open F, ">", $file or die; print F $value; close F }
        ($status, $body) = open(F, "<", $file) ? (200, <F>) : (404, "");
        print $client "HTTP/1.1 $status \\r\\nConnection: close\\r\\nContent-Length: ", length $body, "\\r\\n\\r\\n$body";
        close $client;
      }
      """;

  @TempDir private Path folder;

  private Path file(int user, String node, String more) throws Exception {
    Files.writeString(folder.resolve("server.pl"), SERVER);
    return Files.writeString(
        Files.createTempFile(folder, "store", ".yml"),
        """
        port: 8080
        http:
          read: {request: 'GET /${key}', absent: 404}
          write: {request: 'PUT /${key}/${value}'}
        node: {command: [perl, server.pl, '${data}', '%s'], %s}
        %s
        """
            .formatted(user, node, more));
  }

  private static SimulatedTrial run(TrialSimulator simulator, Path file, String step)
      throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    String text = "target %s\nnodes 1\nseed 1\nwrite n1\n%s".formatted(file, step);
    return ScenarioTrial.run(
        ScenarioReader.read(text, Registry.load(), new SimEnvironment()), simulator);
  }

  private static String words(SimulatedTrial run) {
    Verdict verdict = run.verdict();
    return verdict.status() + " " + verdict.reason();
  }

  @Test
  @Tag("images")
  void the_image_runs_as_its_user_and_the_installed_program_only_if_it_is_missing()
      throws Exception {
    TestEngine.engine();
    try (TrialSimulator simulator = new TrialSimulator()) {
      assertThat(
              words(
                  run(simulator, file(1, "user: daemon, image: '" + DEBIAN + "'", ""), "kill n1")))
          .startsWith("VALID");
      assertThat(words(run(simulator, file(65534, "image: localhost/never-built", ""), "")))
          .startsWith("VALID");
    }
  }

  @Test
  @Tag("images")
  @Tag("nightly")
  void an_upgrade_runs_the_second_image_on_the_same_data() throws Exception {
    try (TrialSimulator simulator = new TrialSimulator()) {
      assertThat(words(run(simulator, upgradeWith("OTHER"), "upgrade n1"))).startsWith("VALID");
      assertThat(words(run(simulator, upgradeWith("FORMAT"), "upgrade n1"))).startsWith("INVALID");
    }
  }

  private Path upgradeWith(String variable) throws Exception {
    TestEngine.engine();
    Images images =
        new Images(
            new Machines(List.of(DockerEngine.find()), List.of("n1")),
            BuildProxies.ofThisUser(),
            Runnable::run,
            LaunchProgress.NONE);
    Image next =
        new Image("ordeal/next:1", "FROM %s\nENV %s=2\n".formatted(DEBIAN, variable), Map.of());
    return file(0, "image: '" + DEBIAN + "'", "upgrade: {image: '" + images.of(next) + "'}");
  }

  @Test
  void a_second_image_needs_a_first_one() throws Exception {
    Path file = file(0, "user: root", "upgrade: {image: 'store:2'}");

    assertThatThrownBy(() -> Registry.load().target(file.toString()))
        .hasMessageContaining("this needs an image in the section 'node' too");
  }
}
