package dev.ordeal.harness.bench;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The processor time of a process and its descendants. A process that has ended counts with its
 * last reading.
 */
public final class CpuClock {
  private final Map<ProcessHandle, Duration> used = new HashMap<>();
  private final ProcessHandle root;

  public CpuClock(ProcessHandle root) {
    this.root = root;
  }

  public synchronized Duration read() {
    Stream.concat(Stream.of(root), root.descendants())
        .forEach(each -> each.info().totalCpuDuration().ifPresent(time -> used.put(each, time)));
    if (!used.containsKey(root)) {
      throw new IllegalStateException("this system does not tell the processor time of a process");
    }
    return used.values().stream().reduce(Duration.ZERO, Duration::plus);
  }
}
