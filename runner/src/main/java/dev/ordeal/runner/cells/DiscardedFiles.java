package dev.ordeal.runner.cells;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.report.search.Diagnosis.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The folders on no volume that went with the old container of a node. */
public record DiscardedFiles(String node, List<String> folders) {
  private static final int MOST = 4;

  /** Files that hold no user data: Docker's own, logs, caches and locks. */
  private static final Pattern PASSING =
      Pattern.compile(
          "^/(var/)?(run|log|cache|dev|etc)(/|$)|^/tmp$|^/\\.|/(__pycache__|\\.cache|hsperfdata_\\w+|docker-init)(/|$)|\\.(pid|log|lock)$");

  public static Optional<DiscardedFiles> of(String node, List<String> files) {
    List<String> folders = new ArrayList<>();
    files.stream()
        .filter(PASSING.asPredicate().negate())
        .map(file -> file.replaceFirst("(?<=.)/[^/]*$", ""))
        .distinct()
        .sorted()
        .forEach(folder -> {
          if (folders.size() < MOST
              && folders.stream().noneMatch(above -> folder.startsWith(above + "/"))) {
            folders.add(folder);
          }
        });
    return folders.isEmpty() ? Optional.empty() : Optional.of(new DiscardedFiles(node, folders));
  }

  /** Returns a line for each of these, with the names of a target's services. */
  public static List<Line> lines(Target target, List<DiscardedFiles> all) {
    return all.stream()
        .distinct()
        .map(each -> new Line("files", ServicesTarget.namesOf(target).in(each.words())))
        .toList();
  }

  public String words() {
    return "the new container of %s lacks the files that the old one wrote to %s, which %s not on a volume"
        .formatted(node, String.join(", ", folders), folders.size() == 1 ? "is" : "are");
  }
}
