package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.Target;
import dev.ordeal.history.text.Sha256;
import dev.ordeal.targetapi.yaml.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells whether a target file or its variables have changed. The digests are too short to confirm a
 * guessed secret, so one change of a variable in 4,096 goes unnoticed.
 *
 * @param file the digest of the file, without its comments and its layout
 * @param variables the digest of each variable's value
 */
public record Fingerprint(String file, SortedMap<String, String> variables) {
  /** What comes before it in a scenario and in {@code trial.json}. */
  public static final String LABEL = "targetFingerprint";

  private static final Pattern STORED = Pattern.compile(LABEL + "\\W++(\\w++)((?: \\w++/\\w++)*+)");

  static Fingerprint of(Value root, Variables environment) {
    SortedMap<String, String> variables = new TreeMap<>();
    StringBuilder content = new StringBuilder();
    root.withScalars((keys, text) -> {
      content.append(keys).append('=').append(text.scalar()).append('\n');
      environment
          .usedIn(text)
          .forEach((name, value) -> variables.put(name, digest(name + "=" + value, 3)));
      return text.scalar();
    });
    return new Fingerprint(digest(content.toString(), 6), variables);
  }

  private static String digest(String text, int digits) {
    return Sha256.hex(text).substring(0, digits);
  }

  /** Returns the fingerprint of a target that a file describes. */
  public static Optional<Fingerprint> of(Target target) {
    return FileTarget.in(target).map(file -> of(file.source().root(), file.source().variables()));
  }

  /**
   * Says how a target differs from the one that a scenario or a {@code trial.json} has recorded.
   */
  public static List<String> differences(String recorded, Target target) {
    Matcher then = STORED.matcher(recorded);
    Optional<Fingerprint> now = of(target);
    if (now.isEmpty() || !then.find()) {
      return List.of();
    }
    List<String> changed =
        Stream.of(then.group(2).strip().split(" "))
            .map(each -> each.split("/", 2))
            .filter(each ->
                each.length == 2
                    && !now.get().variables.getOrDefault(each[0], each[1]).equals(each[1]))
            .map(each -> each[0])
            .toList();
    List<String> lines = new ArrayList<>();
    if (!then.group(1).equals(now.get().file)) {
      lines.add("NOT the same target as recorded: " + target.name() + " has changed");
    }
    if (!changed.isEmpty()) {
      lines.add("NOT the same variables as recorded: " + String.join(", ", changed));
    }
    return lines;
  }

  /** Returns it as it is stored. */
  public String text() {
    return file
        + variables.entrySet().stream()
            .map(each -> " " + each.getKey() + "/" + each.getValue())
            .collect(Collectors.joining());
  }
}
