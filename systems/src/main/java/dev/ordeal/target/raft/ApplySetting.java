package dev.ordeal.target.raft;

import dev.ordeal.harness.target.Variation;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;

/** The setting behind an {@link ApplyDelay}, with the values that a search draws. */
public final class ApplySetting {
  static final String NAME = "apply";

  /** For a library that takes a command as applied when its call returns. */
  public static final Variation<String> BLOCKING =
      new Variation<>(
          new Setting<>(
              NAME,
              ValueType.oneOf(ApplyDelay.AT_ONCE, ApplyDelay.SLOW),
              ApplyDelay.AT_ONCE,
              "Whether the state machine sometimes pauses before a command"),
          List.of(ApplyDelay.SLOW));

  /** For a library that takes a future from the state machine. */
  public static final Variation<String> ASYNCHRONOUS =
      new Variation<>(
          new Setting<>(
              NAME,
              ValueType.oneOf(ApplyDelay.AT_ONCE, ApplyDelay.SLOW, ApplyDelay.LATE),
              ApplyDelay.AT_ONCE,
              "Whether the state machine sometimes pauses, in the library's thread (slow) or in its own (late)"),
          List.of(ApplyDelay.SLOW, ApplyDelay.LATE));

  private ApplySetting() {}
}
