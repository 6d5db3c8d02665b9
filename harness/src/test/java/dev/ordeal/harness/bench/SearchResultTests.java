package dev.ordeal.harness.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.bench.SearchResult.Found;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The median over searches, of which some have found nothing. */
class SearchResultTests {
  private static final SearchResult NOTHING = new SearchResult(1, 100, 600, List.of());

  private static SearchResult after(int seconds) {
    List<Found> failures =
        List.of(
            new Found("other", 1, false, OptionalInt.empty(), "run"),
            new Found("bug", seconds, true, OptionalInt.of(100 - seconds), "run"));
    return new SearchResult(1, 10, seconds, failures);
  }

  @Test
  void a_search_that_found_nothing_took_longer_than_all_others() {
    List<SearchResult> five = List.of(after(30), NOTHING, after(10), NOTHING, after(20));

    assertThat(SearchResult.median(five, Found::counts)).hasValue(30);
    assertThat(SearchResult.median(five, any -> true)).hasValue(1);
    assertThat(SearchResult.median(List.of(after(10), after(20)), Found::counts)).hasValue(15);
  }

  @Test
  void a_failure_without_a_scenario_has_no_length() {
    assertThat(SearchResult.medianLines(List.of(after(30), after(10), after(20)))).hasValue(80);
  }

  @Test
  void a_result_survives_the_way_out_of_its_process() throws IOException {
    String json = SearchResult.JSON.writeValueAsString(after(30));

    assertThat(SearchResult.JSON.readValue(json, SearchResult.class)).isEqualTo(after(30));
  }

  @Test
  void there_is_no_median_if_half_of_them_found_nothing() {
    assertThat(SearchResult.median(List.of(after(10), NOTHING), Found::counts)).isEmpty();
    assertThat(SearchResult.median(List.of(NOTHING), Found::counts)).isEmpty();
  }
}
