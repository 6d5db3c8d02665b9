package dev.ordeal.simulator.linux;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/** Limits the processor time of a program and its tracer, so a busy machine makes no difference. */
final class ProcessorBudget {
  private static final long LOOK_NANOS = 200_000_000;

  private final long tracer = Thread.currentThread().threadId();
  private final List<LinuxProcess> processes;
  private final Duration limit;
  private long lastLook;
  private OptionalLong usedAtFirstLook = OptionalLong.empty();

  ProcessorBudget(List<LinuxProcess> processes, Duration limit) {
    this.processes = processes;
    this.limit = limit;
  }

  void renew() {
    lastLook = System.nanoTime();
    usedAtFirstLook = OptionalLong.empty();
  }

  boolean isSpent() {
    if (System.nanoTime() - lastLook < LOOK_NANOS) {
      return false;
    }
    lastLook = System.nanoTime();
    long used =
        ManagementFactory.getThreadMXBean().getThreadCpuTime(tracer)
            + processes.stream()
                .filter(process -> !process.isEnded())
                .flatMap(process -> ProcessHandle.of(process.realId()).stream())
                .mapToLong(real -> real.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
                .sum();
    usedAtFirstLook = OptionalLong.of(usedAtFirstLook.orElse(used));
    return used - usedAtFirstLook.getAsLong() > limit.toNanos();
  }
}
