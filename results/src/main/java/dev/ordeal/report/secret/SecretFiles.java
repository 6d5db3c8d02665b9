package dev.ordeal.report.secret;

import static dev.ordeal.history.text.Json.JSON;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Scanner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.StringNode;

/** Applies {@link Secrets} to whole files. */
public final class SecretFiles {
  private static final int HEAD_BYTES = 8192;

  /** A very long line is read in pieces. */
  private static final Pattern LINE = Pattern.compile("[^\\n]{1,1000000}+\\n?|\\n");

  private static final Pattern WITHOUT_OPERATIONS =
      Pattern.compile("(?m)^(#|target |stack |workload ).*");
  private static final Pattern SETTING =
      Pattern.compile("(?<= )([\\w.-]++)=(\\d++(?!\\S)|\"(?:[^\"\\\\]++|\\\\.)*+\")");

  private SecretFiles() {}

  /** Masks the settings and comments of a scenario, which stays readable. */
  public static String maskedScenario(String text) {
    return WITHOUT_OPERATIONS
        .matcher(text)
        .replaceAll(line ->
            Matcher.quoteReplacement(
                line.group(1).equals("#")
                    ? Secrets.masked(line.group())
                    : SETTING.matcher(line.group()).replaceAll(SecretFiles::setting)));
  }

  private static String setting(MatchResult setting) {
    try {
      String value = JSON.readValue(setting.group(2), String.class);
      String masked = Secrets.masked(setting.group(1), value);
      return masked.equals(value)
          ? "$0"
          : "$1=" + Matcher.quoteReplacement(new StringNode(masked).toString());
    } catch (JacksonException e) {
      return Matcher.quoteReplacement(Secrets.masked(setting.group()));
    }
  }

  /**
   * Masks the copies of the nodes' files. Binary data stays, since a change would break its
   * checksums.
   */
  public static void maskNodes(Path nodes) throws IOException {
    if (!Files.isDirectory(nodes)) {
      return;
    }
    try (Stream<Path> all = Files.walk(nodes)) {
      for (Path file :
          all.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)).toList()) {
        Path below = nodes.relativize(file);
        boolean isData = below.getNameCount() > 2 && below.getName(1).toString().equals("data");
        if (below.getNameCount() > 1
            && below.subpath(1, below.getNameCount()).startsWith("container/run/secrets")) {
          Files.writeString(file, Secrets.MASK);
        } else if (!isData || isText(file)) {
          mask(file);
        }
      }
    }
  }

  private static boolean isText(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(HEAD_BYTES), ISO_8859_1)
          .chars()
          .allMatch(each -> each >= '\t');
    }
  }

  /** Lines without a secret keep their bytes, whatever their encoding. */
  private static void mask(Path file) throws IOException {
    Path draft = file.resolveSibling(".masked.draft");
    try {
      boolean changed = false;
      try (Scanner in = new Scanner(file.toFile(), ISO_8859_1);
          OutputStream out = new BufferedOutputStream(new FileOutputStream(draft.toFile()))) {
        for (String raw = in.findWithinHorizon(LINE, 0);
            raw != null;
            raw = in.findWithinHorizon(LINE, 0)) {
          byte[] bytes = raw.getBytes(ISO_8859_1);
          String line = new String(bytes, UTF_8);
          String masked = Secrets.masked(line);
          changed |= !masked.equals(line);
          out.write(masked.equals(line) ? bytes : masked.getBytes(UTF_8));
        }
        if (in.ioException() != null) {
          throw in.ioException();
        }
      }
      if (changed) {
        Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
      }
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}
