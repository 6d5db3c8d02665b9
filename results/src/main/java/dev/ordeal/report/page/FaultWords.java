package dev.ordeal.report.page;

import dev.ordeal.report.FaultEvidence;
import dev.ordeal.report.FaultWindow;
import dev.ordeal.report.Quantities;
import java.util.Map;

/** Says the beginning and the end of a fault as steps of a story. */
final class FaultWords {
  private FaultWords() {}

  /**
   * Returns, for example, {@code Kill n1}.
   *
   * @param details its value in the history
   */
  static String begin(FaultWindow fault, Map<?, ?> details) {
    String what = new FaultRow(fault).description();
    String words =
        switch (fault.fault()) {
          case "kill" -> "Kill " + what;
          case "restarts" -> (details.containsKey("kind") ? "Stop, " : "Kill ") + what;
          case "shutdown" -> "Shut down " + what;
          case "power" -> "Cut the power of " + what;
          case "wipe" -> "Kill and wipe " + what;
          case "pause" -> "Pause " + what;
          case "partition" -> "Cut the network, " + what;
          default -> "Begin " + fault.fault() + " " + what;
        };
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
                  : "End " + fault.fault() + " " + new FaultRow(fault).description();
        };
    return words + doubt(fault.healing());
  }

  private static String doubt(FaultEvidence evidence) {
    return switch (evidence.status()) {
      case "refused" -> " (had no effect)";
      case "partly" -> " (took effect only in part)";
      default -> "";
    };
  }
}
