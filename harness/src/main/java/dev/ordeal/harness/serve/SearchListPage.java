package dev.ordeal.harness.serve;

import dev.ordeal.harness.pages.Badge;
import dev.ordeal.harness.pages.Pages;
import dev.ordeal.harness.pages.SearchEntry;
import dev.ordeal.report.Quantities;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.search.SearchRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prepares the list of searches. */
final class SearchListPage {
  private SearchListPage() {}

  static String of(Path store) throws IOException {
    Path home = store.resolve(SearchRecord.FOLDER);
    List<SearchEntry> entries = new ArrayList<>();
    for (RunDirectory each :
        Files.isDirectory(home, LinkOption.NOFOLLOW_LINKS)
            ? new RunStore(home).list()
            : List.<RunDirectory>of()) {
      String link = "/store/" + UrlPath.link(store.relativize(each.path())) + "/index.html";
      String started = Quantities.date(each.started());
      try {
        SearchRecord.read(each.path())
            .ifPresent(search -> entries.add(SearchEntry.of(search, link, started)));
      } catch (IOException e) {
        entries.add(
            new SearchEntry(
                each.trialName(),
                link,
                started,
                new Badge("unreadable", "none"),
                e.getMessage(),
                List.of()));
      }
    }
    return Pages.searches(entries);
  }
}
