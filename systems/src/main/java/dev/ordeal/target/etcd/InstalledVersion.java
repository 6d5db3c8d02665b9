package dev.ordeal.target.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Asks a program of etcd for its version, once. */
final class InstalledVersion {
  private static final Pattern LINE = Pattern.compile("etcd Version: (\\S+)");
  private static final Map<String, String> KNOWN = new ConcurrentHashMap<>();

  private InstalledVersion() {}

  /**
   * Returns the version.
   *
   * @throws IllegalArgumentException with one line, if there is no such etcd
   */
  static String of(String program) {
    return KNOWN.computeIfAbsent(program, InstalledVersion::ask);
  }

  private static String ask(String program) {
    String wrong =
        "upgrade-to and programs must name folders with etcd, but '"
            + program
            + " --version' prints no version";
    try (InputStream printed =
        new ProcessBuilder(program, "--version")
            .redirectErrorStream(true)
            .start()
            .getInputStream()) {
      return LINE.matcher(new String(printed.readAllBytes(), StandardCharsets.UTF_8))
          .results()
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException(wrong))
          .group(1);
    } catch (IOException e) {
      throw new IllegalArgumentException(wrong, e);
    }
  }
}
