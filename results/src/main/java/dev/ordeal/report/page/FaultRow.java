package dev.ordeal.report.page;

import dev.ordeal.report.FaultEvidence;
import dev.ordeal.report.FaultWindow;
import dev.ordeal.report.Quantities;
import java.util.ArrayList;
import java.util.List;

/**
 * A fault as the report names it.
 *
 * @param window the fault
 */
record FaultRow(FaultWindow window) {
  /** Tables and the timeline show this many faults; history.jsonl contains the others. */
  static final int ROWS_MAX = 200;

  static List<FaultRow> first(List<FaultWindow> faults) {
    return faults.stream().limit(ROWS_MAX).map(FaultRow::new).toList();
  }

  /** Returns a number and a kind, for example {@code #3 partition}. */
  String title() {
    return (window.number() == 0 ? "" : "#" + window.number() + " ") + window.fault();
  }

  String description() {
    return window.what().isEmpty() ? String.join(", ", window.nodes()) : window.what();
  }

  String injectionTime() {
    return period(window.beginNanos(), window.inForceNanos());
  }

  String healingTime() {
    return period(window.healBeginNanos(), window.healedNanos());
  }

  private static String period(long from, long to) {
    if (from == FaultWindow.NEVER) {
      return Quantities.NONE;
    }
    return Quantities.time(from) + (to == FaultWindow.NEVER ? "" : " – " + Quantities.time(to));
  }

  /** Returns whether the injection was observed, in a word or two. */
  String injection() {
    return window.inForceNanos() == FaultWindow.NEVER
        ? "interrupted"
        : status(window.installing(), "injected");
  }

  /** Returns whether the healing was observed, in a word or two. */
  String healing() {
    if (window.healed()) {
      return status(window.healing(), "healed");
    }
    return window.healing().refused() ? "healing refused" : "not healed";
  }

  private static String status(FaultEvidence evidence, String done) {
    return switch (evidence.status()) {
      case "installed" -> done;
      case "partly" -> "partly " + done;
      case "unobserved" -> "could not be observed";
      case "unknown" -> "not recorded";
      default -> evidence.status();
    };
  }

  /** Returns the observations on each node. */
  List<Observation> observations() {
    List<Observation> all = new ArrayList<>();
    add(all, "", "injected", window.installing());
    add(all, "healing ", "healed", window.healing());
    return all;
  }

  private static void add(List<Observation> all, String side, String done, FaultEvidence evidence) {
    evidence
        .nodes()
        .forEach((node, seen) -> {
          String status = seen.status().equals("installed") ? done : seen.status();
          all.add(new Observation(side + node, status, seen.words()));
        });
  }

  /**
   * An observation on one node.
   *
   * @param node the node, after {@code healing} for one that followed the healing
   */
  record Observation(String node, String status, String words) {
    @Override
    public String toString() {
      return node + ": " + status + (words.isEmpty() ? "" : ", " + words);
    }
  }

  /** Returns the CSS class of the badge for a status. */
  static String badge(String status) {
    return switch (status) {
      case "injected", "healed" -> "good";
      case "partly injected",
          "partly healed",
          "not recorded",
          "unobserved",
          "could not be observed" ->
          "doubtful";
      default -> "bad";
    };
  }
}
