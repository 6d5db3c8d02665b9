package dev.ordeal.report.page;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.report.Quantities;
import dev.ordeal.report.confirmed.Confirmation;
import dev.ordeal.report.confirmed.Suspects;
import dev.ordeal.report.confirmed.Versions;
import dev.ordeal.report.log.LogLine;
import dev.ordeal.report.log.SuspectRanking;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.secret.Secrets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The report of a failure as one Markdown file, to be sent to the developers of the system. */
final class MarkdownReport {
  private static final int STEPS_MAX = 80;
  private static final int PICTURE_WORDS = 72;

  private final Account account;
  private final StringBuilder text = new StringBuilder();

  private MarkdownReport(Account account) {
    this.account = account;
  }

  /** Returns the report of a failed run. */
  static String of(Account account, Story story) {
    MarkdownReport report = new MarkdownReport(account);
    report.head();
    if (!account.told().isTest()) {
      report.notes();
    }
    report.steps(story);
    account.suspects().ifPresent(report::suspects);
    if (!account.told().isTest()) {
      report.versions();
      report.realProcesses();
    } else {
      report.notes();
    }
    report.command();
    return PageOutput.visible(report.text.toString());
  }

  private void head() {
    VerdictHeader verdict = VerdictHeader.of(account.told());
    paragraph(
        "# "
            + plain(
                account.system()
                    + ": "
                    + account.diagnosis().map(Diagnosis::title).orElse(verdict.headline())));
    paragraph("**The promise.** " + plain(account.promise()));
    String words = account.told().counterexample().path("words").asString(verdict.reason());
    paragraph(
        "**What was seen** by Ordeal on %s, %s. %s"
            .formatted(
                Phrases.count(account.told().nodes().size(), "node"),
                account.place(),
                plain(words)));
    account.diagnosis().map(Diagnosis::text).ifPresent(this::code);
  }

  private void notes() {
    account.told().events().remarks().forEach(each -> paragraph("Note: " + plain(each) + "."));
  }

  private void steps(Story story) {
    paragraph("## Steps");
    List<Story.Row> rows =
        story.rows().stream().filter(row -> row.kind() != Story.Kind.SUSPECT).toList();
    int from = Math.max(0, rows.size() - STEPS_MAX);
    if (from + story.earlier().size() > 0) {
      paragraph(Phrases.count(from + story.earlier().size(), "earlier step") + " left out.");
    }
    for (int i = from; i < rows.size(); i++) {
      Story.Row row = rows.get(i);
      text.append(i - from + 1).append(". At ").append(Quantities.time(row.nanos())).append(": ");
      text.append(plain(row.words()));
      text.append(row.note().isEmpty() ? "" : " (**" + plain(row.note()) + "**)").append('\n');
    }
    text.append('\n');
    List<String> picture = story.text(PICTURE_WORDS, this::sendable);
    code(
        picture.get(0)
            + "\n"
            + String.join(
                "\n", picture.subList(Math.max(1, picture.size() - STEPS_MAX), picture.size())));
  }

  private void suspects(Suspects suspects) {
    if (!suspects.lines().isEmpty()) {
      paragraph("## Suspect lines");
      paragraph(
          "These lines best tell the failure from %s of nearly the same scenario."
              .formatted(Phrases.count(suspects.passing(), "passing run")));
      StringBuilder lines = new StringBuilder();
      int rank = 0;
      for (SuspectRanking.Suspect each : suspects.first()) {
        LogLine line = each.line();
        lines.append(
            "%d. %s %s %s %s\n   (%s)\n"
                .formatted(
                    ++rank,
                    Quantities.time(line.nanos()),
                    line.node(),
                    line.level(),
                    line.text(),
                    each.words(suspects.passing())));
      }
      code(lines.toString());
    }
    paragraph("## What it takes");
    text.append("| the scenario | result |\n|---|---|\n");
    for (Suspects.Neighbour each : suspects.neighbours()) {
      row(
          each.change(),
          each.outcome().words() + (each.words().isEmpty() ? "" : ": " + each.words()));
    }
    text.append('\n');
  }

  private void versions() {
    paragraph("## Versions");
    if (account.versions().isEmpty()) {
      paragraph("Only " + plain(account.system()) + " was tried.");
      return;
    }
    Versions versions = account.versions().get();
    paragraph("Result: " + plain(versions.words()) + ".");
    text.append("| version | result |\n|---|---|\n");
    for (Versions.Tried each : versions.tried()) {
      row(each.version(), each.outcome().name().toLowerCase(Locale.ROOT) + ": " + each.words());
    }
    text.append('\n');
  }

  private void realProcesses() {
    if (!account.told().trial().path("environment").asString("").equals("sim")) {
      return;
    }
    paragraph("## Real processes");
    if (account.confirmation().isEmpty()) {
      paragraph("Not tried: so far it was seen in the simulation only.");
      return;
    }
    Confirmation confirmation = account.confirmation().get();
    paragraph("The failure " + verb(confirmation) + plain(confirmation.words()) + ".");
    confirmation.obstacles().stream().skip(1).forEach(this::item);
    for (Confirmation.Try each : confirmation.tries()) {
      item((each.words() + " " + String.join("; ", each.differences())).strip());
    }
    text.append('\n');
  }

  private static String verb(Confirmation confirmation) {
    return confirmation.obstacles().isEmpty() ? "was " : "";
  }

  private void command() {
    paragraph("## To repeat it");
    Optional<String> scenario = account.scenario();
    if (scenario.isPresent() && !account.told().isTest()) {
      paragraph("Save this as `failure.scenario`, and run " + replay() + ".");
      code(scenario.get());
    } else {
      code(
          account
              .told()
              .trial()
              .path("command")
              .asString("")
              .replaceFirst("^\\./ordeal", "ordeal"));
    }
    paragraph(
        "Ordeal "
            + plain(account.told().trial().path("versions").path("ordeal").asString(""))
            + ".");
  }

  /** A scenario chooses no real place, and holds no command of the user's machine. */
  private String replay() {
    JsonNode trial = account.told().trial();
    String place =
        switch (trial.path("environment").asString("")) {
          case "docker" -> " --on docker";
          case "local" -> " --on local";
          case "kubernetes" -> " --context NAME";
          default -> "";
        };
    return trial.at("/targetSettings/tests").asString("").equals("on-host")
        ? "`ordeal replay failure.scenario" + place + " -- COMMAND` with the command of your tests"
        : "`ordeal replay failure.scenario" + place + "`";
  }

  private void paragraph(String markdown) {
    text.append(markdown.strip()).append("\n\n");
  }

  private void item(String words) {
    text.append("- ").append(plain(account.told().names().in(words))).append('\n');
  }

  private void row(String first, String second) {
    text.append("| ").append(plain(first)).append(" | ").append(plain(second)).append(" |\n");
  }

  private void code(String lines) {
    String fence = "```";
    while (lines.contains(fence)) {
      fence += "`";
    }
    text.append(fence).append("text\n").append(sendable(lines).stripTrailing());
    text.append('\n').append(fence).append("\n\n");
  }

  private String sendable(String data) {
    return Secrets.masked(PrivatePaths.removed(data, account.trial().run()));
  }

  /** Returns data as one line, escaped so that Markdown shows it literally. */
  private String plain(String data) {
    return sendable(data).replace('\n', ' ').replaceAll("[\\\\`*_<\\[|&]", "\\\\$0");
  }
}
