package dev.ordeal.testing;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.CRC32;
import org.junit.platform.engine.UniqueId;

/**
 * One part of the nightly tests, as in {@code -Dordeal.share=3/40}. The name of a method decides
 * its share, so a new test moves no other. The cases of a parameterized test go to consecutive
 * shares.
 *
 * @param number from 1 to {@code count}
 */
record NightlyShare(int number, int count) {
  static final String PROPERTY = "ordeal.share";

  NightlyShare {
    if (number < 1 || number > count) {
      throw new IllegalArgumentException(
          "%s must be from 1/%s to %s/%s".formatted(PROPERTY, count, count, count));
    }
  }

  static NightlyShare parse(String text) {
    if (!text.matches("\\d{1,4}/\\d{1,4}")) {
      throw new IllegalArgumentException(PROPERTY + " must be like 3/40, not '" + text + "'");
    }
    String[] parts = text.split("/", 2);
    return new NightlyShare(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
  }

  /** Returns the share of a method or a case; empty for what holds them, and for a dynamic test. */
  static Optional<NightlyShare> of(UniqueId test, int count) {
    UniqueId.Segment last = test.getLastSegment();
    Optional<Long> position =
        switch (last.getType()) {
          case "method", "test-factory" -> Optional.of(hash(test));
          case "test-template-invocation" ->
              Optional.of(
                  hash(test.removeLastSegment()) + Long.parseLong(last.getValue().substring(1)));
          default -> Optional.empty();
        };
    return position.map(each -> new NightlyShare(Math.floorMod(each, count) + 1, count));
  }

  boolean leavesOut(UniqueId test) {
    return of(test, count).filter(share -> !share.equals(this)).isPresent();
  }

  private static long hash(UniqueId method) {
    CRC32 hash = new CRC32();
    hash.update(method.toString().getBytes(StandardCharsets.UTF_8));
    return hash.getValue();
  }
}
