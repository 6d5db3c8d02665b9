package dev.ordeal.search;

import dev.ordeal.check.explain.Phrases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What JaCoCo has counted.
 *
 * @param neverRan the classes of which no line ran, the largest first; nested ones count with their
 *     outer class
 */
public record CoverageReport(String page, long lines, long linesRun, List<Lines> neverRan) {
  private static final int NAMED_MAX = 10;

  /** The lines of a class. */
  public record Lines(String name, long lines, long linesRun) {}

  static CoverageReport read(Path table, Path page) throws IOException {
    List<List<String>> rows =
        Files.readAllLines(table).stream()
            .map(line -> List.of(line.replaceAll("\"([^.\"]*)[^\"]*\"", "$1").split(",")))
            .toList();
    List<String> head = rows.get(0);
    Map<String, Lines> classes = new TreeMap<>();
    for (List<String> row : rows.subList(1, rows.size())) {
      String name =
          row.get(head.indexOf("PACKAGE"))
              + "."
              + row.get(head.indexOf("CLASS")).split("\\.", 2)[0];
      long run = Long.parseLong(row.get(head.indexOf("LINE_COVERED")));
      long missed = Long.parseLong(row.get(head.indexOf("LINE_MISSED")));
      classes.merge(
          name,
          new Lines(name, run + missed, run),
          (one, other) -> new Lines(name, one.lines + other.lines, one.linesRun + other.linesRun));
    }
    return new CoverageReport(
        page.toString(),
        classes.values().stream().mapToLong(Lines::lines).sum(),
        classes.values().stream().mapToLong(Lines::linesRun).sum(),
        classes.values().stream()
            .filter(each -> each.linesRun == 0 && each.lines > 0)
            .sorted(Comparator.comparingLong(Lines::lines).reversed())
            .limit(NAMED_MAX)
            .toList());
  }

  public String words() {
    StringBuilder text =
        new StringBuilder(
            lines == 0
                ? "coverage: the classes have no line numbers; see " + page
                : "coverage: %s of %s lines ran; see %s"
                    .formatted(Phrases.number(linesRun), Phrases.number(lines), page));
    text.append(neverRan.isEmpty() ? "" : "\nthe largest classes that never ran:");
    neverRan.forEach(
        each -> text.append("\n%7s lines  %s".formatted(Phrases.number(each.lines), each.name)));
    return text.toString();
  }
}
