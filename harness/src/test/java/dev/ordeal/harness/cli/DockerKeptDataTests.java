package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches a stack on Docker whose first start is costly. */
@Tag("recovery")
@Tag("nightly")
class DockerKeptDataTests {
  @TempDir private Path folder;

  /** The front keeps its schema in a folder of the user's, which must stay empty. */
  private Result search(String variant) throws IOException {
    Path schema = Files.createDirectory(folder.resolve("schema"));
    Path volume =
        Files.writeString(
            folder.resolve("volume.yml"),
            "services: {front: {volumes: ['%s:/schema']}}".formatted(schema));
    Result result =
        new PlantedFront(folder)
            .explore(
                PlantedFront.command(variant),
                "",
                List.of(volume),
                Stream.of(
                    "--threads=3",
                    "--services=store",
                    "--nemesis=action:restart",
                    "--seeds=2",
                    "--set=setup=echo >>" + folder.resolve("set-ups")));
    assertThat(schema).isEmptyDirectory();
    return result;
  }

  @Test
  void further_copies_begin_from_the_data_of_the_first_and_skip_the_set_up() throws IOException {
    PlantedFront.assertEnds(
        search("imports"), 0, "further copies begin from the data of the first");
    assertThat(Files.readAllLines(folder.resolve("set-ups"))).hasSize(1);
  }

  @Test
  void data_that_works_only_in_its_own_copy_is_given_up() throws IOException {
    PlantedFront.assertEnds(search("bound"), 0, "each copy starts afresh", "nothing found");
  }
}
