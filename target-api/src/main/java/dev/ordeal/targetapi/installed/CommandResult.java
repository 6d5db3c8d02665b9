package dev.ordeal.targetapi.installed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * How a short command ended, such as a compiler.
 *
 * @param lines what it printed, errors included
 */
public record CommandResult(String program, int exitCode, List<String> lines) {
  /**
   * Runs a command until it ends. Its input is empty.
   *
   * @throws IOException if it cannot start or exceeds the limit; it is killed with its children
   *     then
   */
  public static CommandResult of(ProcessBuilder command, Duration limit) throws IOException {
    String program = command.command().get(0);
    Process process = command.redirectErrorStream(true).start();
    process.getOutputStream().close();
    FutureTask<CommandResult> result =
        new FutureTask<>(() -> {
          String output = new String(process.getInputStream().readAllBytes(), UTF_8);
          return new CommandResult(program, process.waitFor(), output.strip().lines().toList());
        });
    Thread reader = new Thread(result, "ordeal-command");
    reader.setDaemon(true);
    reader.start();
    try {
      return result.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(program + " did not end within " + limit.toSeconds() + " s", e);
    } finally {
      ProcessTree.kill(process);
    }
  }

  /** Returns the lines, or throws with them as the message if the exit code is not 0. */
  public List<String> linesOrThrow() throws IOException {
    if (exitCode != 0) {
      throw new IOException(
          lines.isEmpty()
              ? program + " fails with exit code " + exitCode
              : String.join("; ", lines));
    }
    return lines;
  }
}
