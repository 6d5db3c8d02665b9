package dev.ordeal.report.confirmed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfirmedFilesTests {
  private static final Confirmation.Try SEEN = new Confirmation.Try(true, "lost", List.of(), "a");
  private static final Confirmation.Try UNSEEN =
      new Confirmation.Try(false, "nothing", List.of("n2 led"), "b");

  @TempDir Path folder;

  private static Versions versions(String outcomes) {
    List<Versions.Tried> tried = new ArrayList<>();
    for (String each : outcomes.split(" ", -1)) {
      tried.add(new Versions.Tried("v" + tried.size(), Versions.Outcome.valueOf(each), 1, "why"));
    }
    return new Versions(tried);
  }

  @Test
  void bothFilesAreReadAsTheyWereWritten() throws IOException {
    RunDirectory run = new RunDirectory(folder, "trial", Instant.EPOCH);
    Confirmation confirmation = new Confirmation("local", List.of(SEEN, UNSEEN), List.of());
    assertThat(Confirmation.read(folder)).isEmpty();

    confirmation.write(run);
    versions("PASSES FAILS").write(run);

    assertThat(Confirmation.read(folder)).contains(confirmation);
    assertThat(Versions.read(folder)).contains(versions("PASSES FAILS"));
  }

  @Test
  void aLaterOrDamagedFileIsRefusedInOneLine() throws IOException {
    Files.writeString(folder.resolve("confirmation.json"), "{\"format\":2}");
    Files.writeString(folder.resolve("versions.json"), "{\"format\":1}");

    assertThatThrownBy(() -> Confirmation.read(folder)).hasMessageContaining("a later Ordeal");
    assertThatThrownBy(() -> Versions.read(folder)).hasMessageContaining("is damaged");
  }

  @Test
  void aConfirmationCountsItsTries() {
    assertThat(new Confirmation("local", List.of(SEEN, UNSEEN, SEEN), List.of()).words())
        .isEqualTo("confirmed in 2 of 3 tries on local");
    assertThat(new Confirmation("local", List.of(UNSEEN), List.of()).words())
        .isEqualTo("not seen in 1 try on local");
    assertThat(new Confirmation("docker", List.of(), List.of("why")).words())
        .isEqualTo("cannot be tried on docker: why");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PASSES FAILS FAILS PASSES | fails from v1, passes again from v3
          FAILS UNKNOWN             | fails from v0 (the oldest tried), no later version was seen to pass; unknown: v1
          PASSES FAILS PASSES FAILS | fails from v1, passes again from v2, fails from v3, no later version was seen to pass
          UNKNOWN PASSES            | no version was seen to fail; unknown: v0
          """)
  void versionsNameEachChangeAndNeverCountTheUnknown(String outcomes, String words) {
    assertThat(versions(outcomes).words()).isEqualTo(words);
  }
}
