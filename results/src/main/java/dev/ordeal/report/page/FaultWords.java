package dev.ordeal.report.page;

import dev.ordeal.report.FaultEvidence;
import dev.ordeal.report.FaultWindow;
import dev.ordeal.report.Quantities;
import java.util.Map;

/** Describes the beginning and the end of a fault as steps of a story. */
final class FaultWords {
  private FaultWords() {}

  /**
   * Returns, for example, {@code Kill n1}.
   *
   * @param details the value of the fault's event in the history
   */
  static String begin(FaultWindow fault, Map<?, ?> details) {
    String what = what(fault);
    String words =
        switch (fault.fault()) {
          case "kill" -> "Kill " + what;
          case "restarts" -> (details.containsKey("kind") ? "Stop, " : "Kill ") + what;
          case "shutdown" -> "Shut down " + what;
          case "power" -> "Cut the power of " + what;
          case "vanish" -> "Let " + what + " vanish, without a word to its peers";
          case "wipe" -> "Kill and wipe " + what;
          case "recreate" -> "Give " + what + " a new container";
          case "move" -> "Give " + what + " a new address";
          case "pause" -> "Pause " + what;
          case "kill-container" -> "Kill a container of " + what;
          case "evict" -> "Evict a pod of " + what;
          case "roll-out" -> "Give " + what + " a rolling update";
          case "scale-down" -> "Remove all pods of " + what;
          case "fail-dns" -> "Drop the name look-ups of " + what;
          case "reset" -> "Reset the connections of " + what;
          case "partition" -> "Cut the network, " + what;
          default -> "Begin the " + fault.fault() + " fault, " + what;
        };
    if (fault.what().startsWith("{") && details.get("kind") instanceof String kind) {
      words += ": " + kind;
    }
    if (fault.fault().equals("disk") && details.get("millis") instanceof Number millis) {
      words += ", " + Quantities.duration(millis.longValue() * 1_000_000) + " for each fsync";
    }
    return words + doubt(fault.installing());
  }

  static String end(FaultWindow fault) {
    String nodes = fault.nodes().isEmpty() ? fault.what() : String.join(" ", fault.nodes());
    String words =
        switch (fault.fault()) {
          case "pause" -> "Resume " + nodes;
          case "partition" -> "Mend the network";
          default ->
              NodeStates.kills(fault)
                  ? "Start " + nodes
                  : "End the " + fault.fault() + " fault, " + what(fault);
        };
    return words + doubt(fault.healing());
  }

  /** A fault from a scenario may be described by nothing but its JSON. */
  private static String what(FaultWindow fault) {
    return fault.what().startsWith("{") && !fault.nodes().isEmpty()
        ? String.join(" ", fault.nodes())
        : new FaultRow(fault).description();
  }

  private static String doubt(FaultEvidence evidence) {
    return switch (evidence.status()) {
      case "refused" -> " (had no effect)";
      case "partly" -> " (took effect only in part)";
      default -> "";
    };
  }
}
