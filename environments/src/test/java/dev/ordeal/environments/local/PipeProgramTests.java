package dev.ordeal.environments.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.stdio.NodeProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PipeProgramTests {
  private record Recorder(List<String> heard) implements NodeProgram.Listener {
    @Override
    public void wrote(String line) {
      heard.add(line);
    }

    @Override
    public void ended(String how) {
      heard.add(how);
    }
  }

  /** The JVM learns of an exit later than the kernel, which shows only in some of the rounds. */
  @Test
  void a_program_is_gone_once_it_has_been_killed(@TempDir Path directory) throws IOException {
    Files.createDirectory(directory.resolve(WorkDirectory.DATA));
    PipeProgram program = new PipeProgram("n1", List.of("cat"), directory, Map.of(), Runnable::run);
    Recorder recorder = new Recorder(new ArrayList<>());

    for (int round = 0; round < 100; round++) {
      program.start(recorder);
      program.kill();

      assertThat(program.lives()).as("round %d", round).isFalse();
    }
    assertThat(recorder.heard()).isEmpty();
  }
}
