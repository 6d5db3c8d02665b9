package dev.ordeal.harness.environment.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SharedDataTests {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"./data:/data,true", "./data:/data:ro,false", "own:/data,false"})
  void refuses_a_file_whose_running_project_writes_where_the_trial_would(
      String mount, boolean refused) throws Exception {
    DockerClient engine = TestEngine.engine();
    String yaml =
        """
        services:
          n1: {image: "debian:bookworm-slim", command: sleep 600, network_mode: none, volumes: ["%s"]}
        volumes:
          own:
        """;
    ComposeFile file =
        new ComposeFile(
            List.of(Files.writeString(folder.resolve("compose.yml"), yaml.formatted(mount))));
    OwnProject project = OwnProject.next(engine);
    try {
      file.up(project.name(), line -> {});

      assertThat(
              SharedData.refusal(
                      file, new DockerCleanup(engine).containersWith(ComposeProject.PROJECT))
                  .isPresent())
          .isEqualTo(refused);
    } finally {
      project.remove();
    }
  }
}
