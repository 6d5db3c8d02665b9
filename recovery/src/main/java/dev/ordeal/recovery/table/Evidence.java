package dev.ordeal.recovery.table;

import java.time.Duration;
import java.util.List;

/**
 * What a pass still needs of the broken calls, or of the overlaps: the likeliest one for each
 * request that writes.
 *
 * @param missing each in words, such as {@code an overlap of POST /notes}
 * @param tried how many first looks of this kind the search has taken
 */
record Evidence(List<String> missing, long tried) {
  /**
   * Estimates how much longer a search would need for the rest, at its pace so far.
   *
   * @param guess the time of one look, if there has been none
   */
  Duration timeLeft(Duration took, Duration guess) {
    return (tried == 0 ? guess : took.dividedBy(tried)).multipliedBy(missing.size());
  }
}
