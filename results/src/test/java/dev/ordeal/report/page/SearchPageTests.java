package dev.ordeal.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.RunStore;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.report.search.Tried;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchPageTests {

  @Test
  void a_fault_without_effect_is_not_shown_as_a_missing_verdict(@TempDir Path store)
      throws IOException {
    RecoveryCell cell = new RecoveryCell("db", "full disk", RecoveryCell.State.NO_EFFECT, 0, "");
    SearchPage page =
        new SearchPage(
            new SearchRecord(
                "shop",
                "",
                "",
                true,
                1,
                List.of(),
                Tried.NOTHING,
                List.of(),
                List.of(),
                List.of(cell),
                "shop",
                List.of(),
                List.of(),
                "",
                List.of(),
                List.of(),
                "",
                List.of(),
                List.of()),
            new RunStore(store).create("shop", Instant.EPOCH));

    page.write();

    assertThat(Files.readString(page.path()))
        .contains("With no effect or no verdict")
        .doesNotContain("Without a verdict");
  }
}
