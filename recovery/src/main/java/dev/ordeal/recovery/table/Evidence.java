package dev.ordeal.recovery.table;

import dev.ordeal.runner.walk.Call;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a pass still needs of the broken calls, or of the overlaps: the likeliest one for each
 * request that writes.
 *
 * @param missing each in words, such as {@code an overlap of POST /notes}
 * @param tried how many first looks of this kind the search has taken
 */
record Evidence(List<String> missing, long tried) {
  /**
   * Moves the first step of each write to the front.
   *
   * @param write returns the request of a step, if that writes
   */
  static <T> List<T> neededFirst(
      List<T> likeliestFirst, Function<T, Optional<Call.Request>> write) {
    Set<Call.Request> seen = new HashSet<>();
    List<T> needed =
        likeliestFirst.stream()
            .filter(each -> write.apply(each).filter(seen::add).isPresent())
            .toList();
    return Stream.concat(
            needed.stream(), likeliestFirst.stream().filter(each -> !needed.contains(each)))
        .toList();
  }

  /**
   * Estimates how much longer a search would need for the rest, at its pace so far.
   *
   * @param guess the time of one look, if there has been none
   */
  Duration timeLeft(Duration took, Duration guess) {
    return (tried == 0 ? guess : took.dividedBy(tried)).multipliedBy(missing.size());
  }
}
