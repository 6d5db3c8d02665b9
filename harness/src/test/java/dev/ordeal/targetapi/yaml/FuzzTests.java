package dev.ordeal.targetapi.yaml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.experiment.ExperimentFile;
import dev.ordeal.harness.nightly.NightFile;
import dev.ordeal.history.Histories;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.ReadOptions;
import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextException;
import dev.ordeal.history.text.TextFile;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damages good files at random. Each must be read, or refused in one short line. {@code
 * -Dordeal.fuzz.files} says how many of each kind, and {@code -Dordeal.fuzz.seed} the first seed.
 */
@Tag("checkers")
class FuzzTests {
  private static final int FILES = Integer.getInteger("ordeal.fuzz.files", 1000);
  private static final long FIRST_SEED = Long.getLong("ordeal.fuzz.seed", 0);
  private static final Path RESOURCES = Path.of("src/test/resources");

  /** Each character is one byte of the file. */
  private static final List<String> BITS =
      List.of(
          ("\" ' \\ , ; : { } [ ] ( ) # #_ #{ - . 0 -1 007 1.5 1e999 1e-999999999 1/0 0x 2147483647"
                  + " 9223372036854775807 99999999999999999999 nil null true NaN :nemesis :info info"
                  + " \\u00 \t \r \n \0 \033[0m \u00e4 \u00c2\u00a0 \u00ff\u00fe &a *a <<: !!int"
                  + " !!float ~ --- = s 2024-02-30T25:00Z \"\" [] {}")
              .split(" ", -1));

  private static final List<String> NOT_FOR_USERS =
      List.of("\n", "Exception", "com.fasterxml", "Feature");

  @TempDir Path folder;

  private interface Reader {
    void read(Path file) throws IOException, ScenarioException;
  }

  @Test
  void histories() throws IOException {
    fuzz(
        samples("dev/ordeal/harness/cli/foreign", "(?!index).*\\.[a-z]+"),
        file -> Histories.read(file, ReadOptions.DETECT).calls());
  }

  @Test
  void sessions() throws IOException {
    fuzz(
        List.of("w 1 5\n-----\nr 1 5\n=====\nr 1 5\n", "w(1,5,2,7)\nr(1,5,3,8)\n"),
        file -> Histories.read(file, ReadOptions.DETECT).calls());
  }

  @Test
  void scenarios() throws IOException {
    Registry registry = Registry.load();
    fuzz(
        samples("scenarios", ".*\\.scenario"),
        file ->
            ScenarioReader.read(
                TextFile.readWhole(file, Limits.SCENARIO_BYTES), registry, new SimEnvironment()));
  }

  @Test
  void nights() throws IOException {
    fuzz(samples("releases/3eb57d82/files", ".*night.*\\.yml"), NightFile::read);
  }

  @Test
  void experiments() throws IOException {
    fuzz(samples("releases/3eb57d82/files", ".*experiment\\.yml"), ExperimentFile::read);
  }

  @Test
  void yaml_names_what_is_beyond_its_limits() {
    assertThatThrownBy(() -> Yaml.parse("f", "- &a {b: *a, <<: *a}"))
        .hasMessage("f:1:10: *a refers to a value that it is part of");
    assertThatThrownBy(() -> Yaml.parse("f", "[".repeat(10_000)))
        .hasMessageEndingWith(Limits.TOO_DEEP);
    assertThatThrownBy(() -> Yaml.parse("f", "9".repeat(10_000)))
        .hasMessageEndingWith(Limits.TOO_MANY_DIGITS);
    assertThatThrownBy(() -> Yaml.parse("f", "'100'").positive(1000))
        .hasMessageEndingWith("found '100'; write it without quotes");
  }

  private static List<String> samples(String directory, String names) throws IOException {
    List<String> samples = new ArrayList<>();
    try (Stream<Path> files = Files.list(RESOURCES.resolve(directory))) {
      for (Path file : files.sorted().toList()) {
        if (file.getFileName().toString().matches(names)) {
          samples.add(Files.readString(file, ISO_8859_1));
        }
      }
    }
    return samples;
  }

  private void fuzz(List<String> samples, Reader reader) throws IOException {
    Path file = folder.resolve("damaged");
    List<String> failures = new ArrayList<>();
    int refused = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + FILES; seed++) {
      Random random = new Random(new SplittableRandom(seed).nextLong());
      String text = samples.get(random.nextInt(samples.size()));
      for (int i = random.nextInt(3); i >= 0; i--) {
        text = damaged(text, random);
      }
      // A new file, since ext4 flushes one that is overwritten.
      Files.deleteIfExists(file);
      Files.writeString(file, text, ISO_8859_1);
      try {
        reader.read(file);
      } catch (MalformedHistoryException | TextException | ScenarioException | FileException e) {
        refused++;
        String message = e.getMessage();
        if (message.length() >= 1500 || NOT_FOR_USERS.stream().anyMatch(message::contains)) {
          failures.add("seed %d is refused with: %s".formatted(seed, message));
        }
      } catch (IOException | RuntimeException | StackOverflowError e) {
        failures.add(
            "seed %d: %s%n%s".formatted(seed, Limits.shortened(text), Throwables.getStackTrace(e)));
      }
    }
    assertThat(failures).isEmpty();
    assertThat(refused).isBetween(FILES / 10, FILES - FILES / 100);
  }

  /** Changes a few characters, a word or a line. */
  private static String damaged(String text, Random random) {
    int from = random.nextInt(text.length() + 1);
    int to = Math.min(text.length(), from + random.nextInt(4));
    if (random.nextBoolean()) {
      String ends = random.nextInt(3) == 0 ? "\n" : " \t\n,;:=[]{}()\"";
      to = from;
      while (from > 0 && ends.indexOf(text.charAt(from - 1)) < 0) {
        from--;
      }
      while (to < text.length() && ends.indexOf(text.charAt(to)) < 0) {
        to++;
      }
    }
    String bit = BITS.get(random.nextInt(BITS.size()));
    String instead =
        switch (random.nextInt(12)) {
          case 0, 1 -> "";
          case 2 -> text.substring(from, to).repeat(2);
          case 3 -> text.substring(random.nextInt(from + 1), to);
          case 4 -> bit.repeat(random.nextInt(3000));
          default -> bit;
        };
    return text.substring(0, from) + instead + (random.nextInt(30) == 0 ? "" : text.substring(to));
  }
}
