package dev.ordeal.harness.bench;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The processor time of this process and its descendants. A process that has ended counts with its
 * last reading.
 */
final class CpuClock {
  private final Map<ProcessHandle, Duration> used = new HashMap<>();

  synchronized Duration read() {
    ProcessHandle own = ProcessHandle.current();
    Stream.concat(Stream.of(own), own.descendants())
        .forEach(each -> each.info().totalCpuDuration().ifPresent(time -> used.put(each, time)));
    if (!used.containsKey(own)) {
      throw new IllegalStateException("this system does not tell the processor time of a process");
    }
    return used.values().stream().reduce(Duration.ZERO, Duration::plus);
  }
}
