package dev.ordeal.junit.world;

import java.util.List;

/**
 * What a run of a search draws while the test runs. A scenario has the result in its place.
 *
 * @param run how many runs the search has had before this one
 * @param calm the moments of the run without faults, or of the run that is mutated, in words
 * @param troubled more such moments, which only runs with faults have had
 * @param inherited the faults of an earlier run; each is injected if the test allows it
 * @param limitMillis the real time after which the run is abandoned
 */
record TestDraw(
    Kind kind,
    long seed,
    int run,
    List<String> calm,
    List<String> troubled,
    List<String> inherited,
    long limitMillis) {
  static final TestDraw NONE = inheriting(List.of());

  enum Kind {
    NOTHING,
    ONE_MORE_FAULT,
    FAULTS_AND_SETTINGS
  }

  static TestDraw inheriting(List<String> faults) {
    return new TestDraw(Kind.NOTHING, 0, 0, List.of(), List.of(), faults, Long.MAX_VALUE);
  }

  /**
   * Adds a fault at a moment of the earlier run itself; at any other, it would only repeat that
   * run.
   */
  static TestDraw oneMore(long seed, List<String> moments, List<String> faults) {
    List<String> later =
        moments.stream()
            .filter(each -> !Sends.isOfFirstStart(TestFault.READER.trigger(each)))
            .toList();
    return new TestDraw(Kind.ONE_MORE_FAULT, seed, 0, later, List.of(), faults, Long.MAX_VALUE);
  }

  TestDraw within(long millis) {
    return new TestDraw(kind, seed, run, calm, troubled, inherited, millis);
  }
}
