package dev.ordeal.recovery;

import dev.ordeal.check.explain.Phrases;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What has become of the writes that were confirmed around a fault.
 *
 * @param count of those whose fate the reads have shown
 * @param confirmed how many there were in all
 * @param unread the names of the writes that could not all be read back
 * @param example the requests of a user whose write is lost or done twice, and of a later user
 */
public record WriteCount(
    ItemLedger.Count count, int confirmed, List<String> unread, List<List<Request>> example) {
  /** A request with what its answer has shown. */
  public record Request(
      String name, String answer, long beganNanos, long endedNanos, boolean isWrong) {}

  public WriteCount withUnread(Collection<String> names) {
    return new WriteCount(
        count, confirmed, Stream.concat(unread.stream(), names.stream()).toList(), example);
  }

  public boolean isLoss() {
    return !count.lost().isEmpty();
  }

  /** Returns the write of the example. */
  public Request write() {
    return example.getFirst().getFirst();
  }

  /** Returns the last read of the example. */
  public Request read() {
    return example.getFirst().getLast();
  }

  /** Says how many were wrong, or else how many were read back. */
  public String words() {
    String all = Phrases.count(confirmed, "confirmed write");
    if (count.wrong().isEmpty()) {
      return "Ordeal has read back %s of %s".formatted(count.finished(), all);
    }
    return isLoss()
        ? "%s of %s did not show within %s s"
            .formatted(count.lost().size(), all, count.waitedNanos() / 1_000_000_000L)
        : "%s of %s took effect twice".formatted(count.doubled().size(), all);
  }

  /** Says so if a pass does not show that nothing was lost. */
  public Optional<String> caveat() {
    return Optional.of(unread)
        .filter(names -> !names.isEmpty())
        .map(names ->
            "Ordeal could not read back each confirmed %s, so some of these may be lost."
                .formatted(String.join(" and ", names)));
  }
}
