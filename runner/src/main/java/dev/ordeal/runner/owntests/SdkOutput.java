package dev.ordeal.runner.owntests;

import dev.ordeal.environments.simulated.jvm.SdkAssertions;
import dev.ordeal.environments.simulated.jvm.SdkParser;
import dev.ordeal.nemesis.Scheduler;
import java.util.Optional;

/** Follows what the processes of all containers report through the Antithesis SDKs. */
public final class SdkOutput {
  static final long POLL_NANOS = 200_000_000L;

  private final NamedContainers containers;
  private final SdkParser parser = new SdkParser();

  public SdkOutput(NamedContainers containers) {
    this.containers = containers;
  }

  /** Calls back at {@code setup_complete}, at a failed assertion, or at the deadline. */
  public void awaitSetup(Scheduler scheduler, long deadlineNanos, Runnable then) {
    read();
    if (isSetUp() || !assertions().violations().isEmpty() || scheduler.now() >= deadlineNanos) {
      then.run();
    } else {
      scheduler.schedule(
          scheduler.now() + POLL_NANOS, () -> awaitSetup(scheduler, deadlineNanos, then));
    }
  }

  /** Reads what is new. */
  void read() {
    containers
        .byName()
        .forEach((name, container) ->
            container.newSdkLines().forEach(line -> parser.addLine(name, line)));
  }

  /** Returns why an assertion may have been missed. */
  Optional<String> doubt() {
    return parser.doubt();
  }

  NamedContainers containers() {
    return containers;
  }

  boolean isSetUp() {
    return parser.isSetUp();
  }

  SdkAssertions assertions() {
    return parser.assertions();
  }
}
