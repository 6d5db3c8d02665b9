package dev.ordeal.history.version;

import dev.ordeal.history.text.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * A format that Ordeal stores and reads again; {@code project/compatibility.md} lists their files.
 *
 * <p>A reader checks the version before anything else, since a later version may have changed all
 * the rest. These checks refuse only later versions. A file without a version is version 1, and a
 * damaged one is left to its reader, which can say what is wrong.
 */
public enum StoredFormat {
  /** The directory of a run. */
  RUN("run store", 1),
  /** The proof of a verdict about linearizability. */
  WITNESS("witness", 1),
  /** The proof of a verdict about transactions. */
  TRANSACTION_WITNESS("transaction witness", 1),
  /** A trial written out line by line. */
  SCENARIO("scenario", 1),
  /** The plan, the results and the regressions of a nightly run. */
  NIGHT("night", 1),
  /** The plan and the results of an experiment. */
  EXPERIMENT("experiment", 1),
  /** A system under test, described in YAML. */
  TARGET("target file", 1),
  /** The scores of one run of benchmarks. */
  BENCHMARK_RESULT("benchmark result", 1),
  /** The result of trying a simulated failure on real processes. */
  CONFIRMATION("confirmation", 1),
  /** The versions of a system that have a failure. */
  VERSIONS("list of versions", 1),
  /** The log lines and steps that distinguish a failing scenario from passing ones. */
  SUSPECTS("list of suspects", 1),
  /** The trials that an exploration begins with. */
  SEARCH_CORPUS("search corpus", 1),
  /** The failures of a search, and what it tried. */
  SEARCH("search", 1);

  private static final String VERSION = "version";

  private final String title;
  private final int version;

  StoredFormat(String title, int version) {
    this.title = title;
    this.version = version;
  }

  /** Returns the version that this build writes. It reads all earlier ones too. */
  public int version() {
    return version;
  }

  /**
   * Refuses a later version.
   *
   * @param file the file, or a place in it
   * @param found the version as the file gives it
   */
  public void check(String file, String found) throws LaterVersionException {
    if (found.matches("[0-9]+")
        && (found.length() > Limits.DIGITS
            || new BigInteger(found).compareTo(BigInteger.valueOf(version)) > 0)) {
      throw new LaterVersionException(
          "%s: %s version %s is from a later Ordeal; this build reads %s"
              .formatted(
                  file, title, found, version == 1 ? "version 1" : "versions 1 to " + version));
    }
  }

  /** Refuses a JSON file with a later version in this field. */
  public void checkJson(Path file, String field) throws LaterVersionException {
    check(file.toString(), field(file, field).orElse(""));
  }

  /** Refuses a line {@code version N} with a later version. */
  public void checkLine(String file, String line) throws LaterVersionException {
    if (isVersionLine(line)) {
      check(file, line.strip().substring(VERSION.length()).strip());
    }
  }

  /** Returns whether this is a line {@code version N}. */
  public static boolean isVersionLine(String line) {
    return line.strip().matches(VERSION + " +[1-9][0-9]*");
  }

  /** Refuses the directory of a later run. Two of its files carry the version of all. */
  public static void checkRun(Path directory) throws LaterVersionException {
    RUN.checkJson(directory.resolve("trial.json"), VERSION);
    RUN.checkJson(directory.resolve("figures.json"), VERSION);
  }

  /** Refuses the history of a later run. Other histories have no version. */
  public static void checkHistory(Path file) throws LaterVersionException {
    if (file.endsWith("history.jsonl") || file.endsWith("history.jsonl.gz")) {
      checkRun(file.resolveSibling(""));
    }
  }

  /** Refuses a later witness of either kind; the version ends the name of its format. */
  public static void checkWitness(Path file) throws LaterVersionException {
    String format = field(file, "format").orElse("");
    int number = format.lastIndexOf('-') + 1;
    switch (format.substring(0, number)) {
      case "ordeal-witness-" -> WITNESS.check(file.toString(), format.substring(number));
      case "ordeal-transactions-" ->
          TRANSACTION_WITNESS.check(file.toString(), format.substring(number));
      default -> {}
    }
  }

  /** Reads a JSON object as far as one of its fields. A pipe is not opened: it might never end. */
  private static Optional<String> field(Path file, String name) {
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file);
        JsonParser json = new JsonFactory().createParser(ObjectReadContext.empty(), in)) {
      if (json.nextToken() == JsonToken.START_OBJECT) {
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
          boolean wanted = json.currentName().equals(name);
          json.nextToken();
          if (wanted) {
            return Optional.ofNullable(json.getString());
          }
          json.skipChildren();
        }
      }
      return Optional.empty();
    } catch (IOException | JacksonException damaged) {
      return Optional.empty();
    }
  }
}
