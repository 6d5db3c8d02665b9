package dev.ordeal.environments.docker.cluster;

import java.net.SocketException;

/** Turns exceptions from the container engine into messages. */
public final class EngineError {
  private static final int LONGEST = 300;

  private EngineError() {}

  /** Returns one line that explains the failure, without docker-java's prefix. */
  public static String of(Throwable failure) {
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each instanceof SocketException || "Broken pipe".equals(each.getMessage())) {
        // The engine was stopped, or its socket is gone.
        return "the engine does not answer (" + each.getMessage() + ")";
      }
    }
    String text = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    String line =
        text.replaceFirst("^Status \\d+: ", "")
            .replaceFirst("^\\{\"message\":\"(.*)\"\\}\\s*$", "$1")
            .replace("\\\"", "\"")
            .replaceAll("\\s+", " ")
            .strip();
    return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "…";
  }
}
