package dev.ordeal.benchmarks.mutants;

import dev.ordeal.environments.ShutdownHook;
import dev.ordeal.harness.bench.CpuClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A process that writes to a log. Closing it, or ending this JVM, also ends its descendants. */
final class RunningCommand implements AutoCloseable {
  private static final long PATIENCE_SECONDS = 10;

  private final Process process;
  private final CpuClock clock;
  private final ShutdownHook hook = new ShutdownHook(this::stop);

  RunningCommand(List<String> command, Map<String, String> variables, Path log) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().putAll(variables);
    process = builder.start();
    clock = new CpuClock(process.toHandle());
    hook.install();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  Duration processorTime() {
    return clock.read();
  }

  /** Signals the process and those of its descendants that still run. */
  void signal(String name) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("kill", "-" + name, Long.toString(process.pid())));
    process.descendants().forEach(each -> words.add(Long.toString(each.pid())));
    new ProcessBuilder(words).start().waitFor();
  }

  int awaitExitCode() throws InterruptedException {
    return process.waitFor();
  }

  @Override
  public void close() {
    stop();
    hook.close();
  }

  private void stop() {
    List<ProcessHandle> descendants = process.descendants().toList();
    // It gets time to remove its temporary files.
    process.destroy();
    process.onExit().completeOnTimeout(process, PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }
}
