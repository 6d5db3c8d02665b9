package dev.ordeal.workload;

import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Reads once through every client after a rest, for systems whose nodes only agree in the end. A
 * read that fails is repeated for some seconds.
 */
final class RestedReads {
  private static final int REST_SECONDS = 10;

  static final Setting<Duration> REST =
      new Setting<>(
          "rest",
          ValueType.duration(),
          Duration.ofSeconds(REST_SECONDS),
          "Pause before the final reads, in which nodes may agree");

  private RestedReads() {}

  /** Returns the final generator, which calls this function without a key. */
  static Generator of(String f, Settings settings, long seed) {
    return of(new FinalReads.Ask(f, null, false), null, settings.get(REST), seed);
  }

  static Generator of(FinalReads.Ask ask, String key, Duration rest, long seed) {
    FinalReads reads =
        new FinalReads(
            ask,
            FinalReads.NOT_BEGUN,
            Collections.singleton(key),
            List.of(new FinalReads.Due(key, 0)),
            Map.of(),
            seed);
    return Generators.phases(Generators.sleep(rest), Generators.eachThread(reads, seed));
  }
}
