package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Progress;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.history.JsonlHistory;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Signals to a program whose worker runs a trial. Slow, since each test starts two JVMs. */
@Tag("java")
@Timeout(180)
class WorkerSignalTests {
  @TempDir private Path store;
  @TempDir private Path temporary;

  private Process program;
  private BufferedReader output;
  private ProcessHandle worker;

  /** Runs a long trial, and says when its history has begun. */
  static final class Program implements TrialListener {
    private boolean told;

    public static void main(String[] arguments) throws TrialException {
      Trial.run(NoisyTarget.plan(Path.of(arguments[0]), Duration.ofDays(1)), new Program());
    }

    @Override
    public void progress(Progress progress) {
      if (!told && progress.ok() > 0) {
        told = true;
        said("running");
      }
    }

    @Override
    public void said(String line) {
      System.out.println(line);
    }
  }

  @BeforeEach
  void start() throws IOException {
    NoisyTarget.requireJdk();
    program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName(),
                store.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    output = program.inputReader(StandardCharsets.UTF_8);
    assertThat(output.lines().anyMatch("running"::equals)).isTrue();
    worker = program.children().findFirst().orElseThrow();
  }

  @AfterEach
  void end() {
    if (worker != null) {
      worker.destroyForcibly();
      program.destroyForcibly();
    }
  }

  @Test
  void after_sigterm_the_program_waits_for_its_worker() throws Exception {
    program.toHandle().destroy();

    List<String> said = output.lines().toList();
    assertThat(program.waitFor()).isEqualTo(143);
    assertThat(worker.isAlive()).isFalse();
    assertThat(said).anyMatch(line -> line.startsWith("interrupted; the history so far is"));
    assertOnlyTheRunIsLeft();
  }

  @Test
  void after_sigkill_the_worker_ends_by_itself() throws Exception {
    program.destroyForcibly().waitFor();

    // In a container, an orphan may stay a zombie, which has no command.
    while (worker.info().command().isPresent()) {
      Thread.sleep(50);
    }
    assertOnlyTheRunIsLeft();
  }

  private void assertOnlyTheRunIsLeft() throws IOException {
    Path run = store.resolve("noisy/latest");
    assertThat(JsonlHistory.read(run.resolve("history.jsonl")).events()).isNotEmpty();
    assertThat(Files.exists(run.resolve("nodes/n1/node.log"))).isTrue();
    assertThat(temporary).isEmptyDirectory();
  }
}
