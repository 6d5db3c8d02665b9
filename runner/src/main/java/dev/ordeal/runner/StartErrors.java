package dev.ordeal.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.ErrorLines;
import dev.ordeal.environments.TimedLog;
import dev.ordeal.harness.TrialException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Quotes the last errors in the logs of a cluster that did not start. */
final class StartErrors {
  private static final int QUOTES_MAX = 3;
  private static final int TAIL_BYTES = 256 * 1024;

  private StartErrors() {}

  /** Adds them before the advice, if the message ends with one, since that ends in a command. */
  static TrialException addedTo(TrialException why, Path nodes, Optional<String> advice) {
    String message = why.getMessage();
    String end = advice.map(words -> "; " + words).filter(message::endsWith).orElse("");
    String more = in(nodes, message);
    return more.isEmpty()
        ? why
        : new TrialException(
            why.kind(), message.substring(0, message.length() - end.length()) + more + end, why);
  }

  /**
   * Returns the end of a message: the errors that it does not quote yet, and where the logs are. It
   * is empty if no node has left a log.
   */
  static String in(Path nodes, String message) {
    if (!Files.isDirectory(nodes)) {
      return "";
    }
    List<String> quotes = new ArrayList<>();
    Set<String> kinds = new HashSet<>();
    try (Stream<Path> folders = Files.list(nodes)) {
      for (Path folder : folders.sorted().toList()) {
        lastError(folder.resolve(Deployment.NODE_LOG))
            // The errors of several nodes often differ only in an address or a time.
            .filter(error -> kinds.add(error.replaceAll("\\d+", "")) && !message.contains(error))
            .ifPresent(
                error -> quotes.add("; the last error of " + folder.getFileName() + ": " + error));
      }
    } catch (IOException e) {
      return "; cannot read the nodes' logs: " + e.getMessage();
    }
    return String.join("", quotes.subList(0, Math.min(QUOTES_MAX, quotes.size())))
        + "; the nodes' logs are in "
        + nodes;
  }

  private static Optional<String> lastError(Path log) throws IOException {
    if (!Files.isRegularFile(log)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(Math.max(0, Files.size(log) - TAIL_BYTES));
      return ErrorLines.lastError(TimedLog.withoutTimes(new String(in.readAllBytes(), UTF_8)));
    }
  }
}
