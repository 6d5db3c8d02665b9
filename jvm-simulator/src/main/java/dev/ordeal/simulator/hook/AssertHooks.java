package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.event.ProgramDefect;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.StuckThreads;

/** The statement {@code assert}: each process has its own options, and remembers a failure. */
public final class AssertHooks {
  private AssertHooks() {}

  /** {@link Class#desiredAssertionStatus}. */
  @Replaces(type = "java/lang/Class")
  public static boolean desiredAssertionStatus(Class<?> type) {
    SimulatedProcess process = Running.process();
    boolean otherwise = type.desiredAssertionStatus();
    return process == null ? otherwise : process.assertions().of(type.getName()).orElse(otherwise);
  }

  /** Learns of the error that an {@code assert} is about to throw, and returns it. */
  public static AssertionError failed(AssertionError error) {
    SimulatedProcess process = Running.process();
    if (process != null && process.failedAssert().isEmpty()) {
      String message = error.getMessage() == null ? "" : error.getMessage();
      process.setFailedAssert(
          new ProgramDefect(
              process.toString(),
              ProgramDefect.Kind.ASSERT,
              Running.loop().now(),
              "An assert of %s failed in %s, in thread \"%s\"%s"
                  .formatted(
                      process,
                      StuckThreads.place(error.getStackTrace()),
                      Running.thread().visible().getName(),
                      message.lines().findFirst().map(line -> ": " + line).orElse("."))));
    }
    return error;
  }
}
