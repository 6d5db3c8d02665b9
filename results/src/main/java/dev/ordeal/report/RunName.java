package dev.ordeal.report;

import dev.ordeal.history.text.Sha256;
import java.text.Normalizer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts trial names and start times to names of directories, and back. */
final class RunName {
  /** The name of the links to the newest run, which is therefore no valid trial name. */
  static final String LATEST = "latest";

  /** Leaves room below the 255 bytes that common file systems allow. */
  static final int TRIAL_NAME_LENGTH_MAX = 120;

  /** How much of an unusual name its folder keeps. */
  private static final int READABLE_LENGTH_MAX = 60;

  private static final Pattern TRIAL_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]*");

  /** Jepsen names its runs by the local time, as in {@code 20240105T101500.123+0100}. */
  private static final Pattern TIMESTAMP = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}(Z|[+-]\\d{4})");

  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSXX", Locale.ROOT).withZone(ZoneOffset.UTC);

  private RunName() {}

  /**
   * Returns the trial name if it is a safe name for a directory.
   *
   * @throws IllegalArgumentException with the rules for names if it is not
   */
  static String checkTrialName(String name) {
    if (!isTrialName(name)) {
      throw new IllegalArgumentException(
          "trial name \""
              + abbreviated(name)
              + "\" cannot name a directory: use letters, digits, '.', '_' and '-', beginning with"
              + " a letter, digit or '_', at most "
              + TRIAL_NAME_LENGTH_MAX
              + " characters, and not \""
              + LATEST
              + "\"");
    }
    return name;
  }

  /** See {@link RunStore#folderName}. */
  static String folderName(String name) {
    if (isTrialName(name)) {
      return name;
    }
    if (name == null || name.isBlank() || !isDirectoryName(name)) {
      throw new IllegalArgumentException(
          "trial name \"%s\" cannot name a directory: it must not be empty or \"%s\", begin with a dot, or have a slash or a line break"
              .formatted(abbreviated(name), LATEST));
    }
    String plain =
        Normalizer.normalize(name, Normalizer.Form.NFD)
            .replaceAll("\\p{M}", "")
            .replaceAll("[^A-Za-z0-9_]+", "-")
            .replaceAll("^-|-$", "");
    String digest = Sha256.hex(name).substring(0, 8);
    return plain.isEmpty()
        ? digest
        : plain.substring(0, Math.min(plain.length(), READABLE_LENGTH_MAX)) + "-" + digest;
  }

  static boolean isTrialName(String name) {
    return name != null
        && name.length() <= TRIAL_NAME_LENGTH_MAX
        && !name.equals(LATEST)
        && TRIAL_NAME.matcher(name).matches();
  }

  /**
   * Returns whether an existing directory may hold the runs of a trial. Other tools allow more
   * names than Ordeal, for example with spaces.
   */
  static boolean isDirectoryName(String name) {
    return !name.isEmpty()
        && !name.startsWith(".")
        && !name.equals(LATEST)
        && name.chars().noneMatch(c -> c == '/' || c == '\\' || Character.isISOControl(c));
  }

  /** Returns the name of a run that started at this time, which has milliseconds. */
  static String timestamp(Instant started) {
    return FORMAT.format(started);
  }

  /** Returns the start of a run, or nothing if the name is not a timestamp. */
  static Optional<Instant> started(String timestamp) {
    if (!TIMESTAMP.matcher(timestamp).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(FORMAT.parse(timestamp, Instant::from));
    } catch (DateTimeParseException impossibleDate) {
      return Optional.empty();
    }
  }

  private static String abbreviated(String name) {
    if (name == null) {
      return "null";
    }
    String printable = name.replaceAll("\\p{Cntrl}", "?");
    return printable.length() <= 60 ? printable : printable.substring(0, 60) + "…";
  }
}
