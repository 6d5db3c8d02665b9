package org.example.store;

import dev.ordeal.harness.junit.OrdealScenarios;
import dev.ordeal.harness.junit.OrdealSearch;
import dev.ordeal.harness.junit.Search;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** With {@code -Dfsync=never}, the store has its old bug again. */
class SearchTests {
  private static final String FSYNC = System.getProperty("fsync", "always");

  @OrdealSearch
  void has_no_new_failure(Search search) throws Exception {
    search.target(new StoreTarget()).set("fsync", FSYNC).known(Path.of("known")).seeds(20).run();
  }

  @OrdealScenarios
  Stream<DynamicTest> stays_fixed(Search search) throws Exception {
    return search.target(new StoreTarget()).set("fsync", FSYNC).around(Path.of("known/fixed"));
  }
}
