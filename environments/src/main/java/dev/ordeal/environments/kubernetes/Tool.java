package dev.ordeal.environments.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.Threads;
import dev.ordeal.history.text.Json;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Runs {@code kubectl} or {@code helm} as the user would. */
final class Tool {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** For work that blocks. Its threads do not keep the JVM alive. */
  static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Threads.daemons("ordeal-kubernetes"));

  /** How a program has ended. */
  record Result(int code, String output, String errors) {
    boolean isOk() {
      return code == 0;
    }

    /** Returns the last line of its errors, since warnings and logs come first. */
    String error() {
      return errors
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("Use --debug"))
          .reduce((earlier, later) -> later)
          .orElse("exit code " + code)
          .strip();
    }

    /** Returns its output, or throws with what it should have done. */
    String orThrow(String purpose) {
      if (!isOk()) {
        throw new ClusterException("cannot " + purpose + ": " + error());
      }
      return output;
    }
  }

  private Tool() {}

  static Process start(List<String> command) {
    try {
      return new ProcessBuilder(command).start();
    } catch (IOException e) {
      throw new ClusterException(
          "%s cannot be started: install it, and put it on the PATH".formatted(command.get(0)));
    }
  }

  static Result run(List<String> command, String input) {
    Process process = start(command);
    CompletableFuture<String> output = read(process.getInputStream());
    CompletableFuture<String> errors = read(process.getErrorStream());
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    } catch (IOException e) {
      // The program has ended early, and its errors say why.
    }
    Process ended =
        process.onExit().completeOnTimeout(process, LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    if (ended.isAlive()) {
      ended.destroyForcibly();
      return new Result(1, "", command.get(0) + " did not end within " + Durations.text(LIMIT));
    }
    return new Result(ended.exitValue(), output.join(), errors.join());
  }

  static CompletableFuture<String> read(InputStream stream) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (stream) {
            return new String(stream.readAllBytes(), UTF_8);
          } catch (IOException closedByKill) {
            return "";
          }
        },
        THREADS);
  }

  /** Asks once a second until a condition holds, and returns false if the time ends first. */
  static boolean await(Duration limit, BooleanSupplier condition) {
    long began = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - began > limit.toNanos()) {
        return false;
      }
      if (!Threads.sleep(1_000)) {
        throw new ClusterException("interrupted");
      }
    }
    return true;
  }

  static JsonNode json(String text) {
    try {
      return Json.JSON.readTree(text);
    } catch (JacksonException e) {
      throw new ClusterException("kubectl has printed no JSON: " + e.getOriginalMessage());
    }
  }
}
