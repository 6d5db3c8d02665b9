package dev.ordeal.harness.cli;

import dev.ordeal.search.Recheck;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code recheck} prints, wherever its runs were.
 *
 * @param lines the reason for the answer, and further lines
 */
record RecheckOutput(
    Recheck.Answer answer,
    Recheck.Count now,
    Optional<Recheck.Count> saved,
    int otherFailures,
    int undecided,
    List<String> lines,
    Optional<Path> report) {
  void print(PrintWriter out, boolean isJson) {
    out.print(isJson ? json() : text());
    out.flush();
  }

  private String json() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("answer", answer.word());
    fields.put("now", now);
    saved.ifPresent(count -> fields.put("saved", count));
    fields.put("otherFailures", otherFailures);
    fields.put("undecided", undecided);
    report.ifPresent(path -> fields.put("report", path.toString()));
    return JsonLine.of(fields);
  }

  private String text() {
    List<String> all = new ArrayList<>(lines);
    report.ifPresent(path -> all.add("report: " + path));
    return answer.word() + ": " + String.join("\n", all) + "\n";
  }
}
