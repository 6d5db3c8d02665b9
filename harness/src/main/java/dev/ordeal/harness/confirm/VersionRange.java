package dev.ordeal.harness.confirm;

import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.targetapi.maven.MavenArtifacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads versions of a target: {@code 3.8.4..3.9.4}, {@code 3.9.0..} or {@code 3.9.2,3.9.3}. */
public final class VersionRange {
  private static final String TO = "..";
  private static final Pattern PREVIEW =
      Pattern.compile("(?i).*(alpha|beta|rc|cr|m\\d|snapshot).*");

  private VersionRange() {}

  /**
   * Returns the versions; those of a range are its releases on Maven Central, from the oldest.
   *
   * @throws IllegalArgumentException with one line, if the target does not accept them
   * @throws IllegalStateException with one line, if Maven Central cannot be asked
   */
  public static List<String> of(String text, Target target) {
    if (!target.settings().toJson().containsKey(VersionSweep.SETTING)) {
      throw new IllegalArgumentException(
          "--versions needs a target with the setting version, which %s lacks"
              .formatted(target.name()));
    }
    int to = text.indexOf(TO);
    if (to < 0) {
      List<String> listed = List.of(text.split(",", -1));
      listed.forEach(version -> check(version, target));
      return listed.stream().distinct().toList();
    }
    List<String> ends = List.of(text.substring(0, to), text.substring(to + TO.length()));
    ends.stream().filter(end -> !end.isEmpty()).forEach(end -> check(end, target));
    Optional<String> artifact = TargetAbilities.of(target).artifact();
    if (artifact.isEmpty()) {
      throw new IllegalArgumentException(
          "target %s does not name its artifact: list the versions, with commas"
              .formatted(target.name()));
    }
    String range =
        "%s,%s"
            .formatted(
                ends.get(0).isEmpty() ? "(" : "[" + ends.get(0),
                ends.get(1).isEmpty() ? ")" : ends.get(1) + "]");
    List<String> releases =
        MavenArtifacts.versions(artifact.get() + ":" + range).stream()
            .filter(version -> !PREVIEW.matcher(version).matches() && fits(version, target))
            .toList();
    if (releases.isEmpty()) {
      throw new IllegalArgumentException(
          "found no release of %s in %s".formatted(artifact.get(), text));
    }
    return releases;
  }

  private static Target check(String version, Target target) {
    return target.with(Map.of(VersionSweep.SETTING, version));
  }

  private static boolean fits(String version, Target target) {
    try {
      check(version, target);
      return true;
    } catch (IllegalArgumentException otherForm) {
      return false;
    }
  }
}
