package dev.ordeal.report;

import dev.ordeal.history.text.Json;
import dev.ordeal.history.version.StoredFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;
import tools.jackson.databind.JsonNode;

/**
 * The availability figures of a run. They are kept in {@code figures.json}, so that a list of runs
 * does not have to read histories.
 *
 * @param all every operation
 * @param outsideFaults the operations invoked while no fault was in force
 * @param underFaults the operations invoked during at least one fault
 * @param faults the number of faults
 * @param notObserved the number of faults that were not observed on every node
 * @param recoverySeconds see {@link Availability#slowestRecoverySeconds}
 * @param latencyMedianSeconds the median latency of successful operations
 * @param latency99Seconds their 99th percentile
 */
public record RunFigures(
    OperationCounts all,
    OperationCounts outsideFaults,
    OperationCounts underFaults,
    int faults,
    int notObserved,
    OptionalDouble recoverySeconds,
    OptionalDouble latencyMedianSeconds,
    OptionalDouble latency99Seconds) {
  private static final int VERSION = StoredFormat.RUN.version();

  /** Computes the figures of a history. */
  public static RunFigures of(RecordedHistory history, Availability availability) {
    OkLatency latency = OkLatency.of(history.operations());
    return new RunFigures(
        availability.all(),
        availability.outsideFaults(),
        availability.underFaults(),
        availability.faults().size(),
        (int) availability.faults().stream().filter(fault -> !fault.fault().observed()).count(),
        availability.slowestRecoverySeconds(),
        latency.quantileSeconds(0.5),
        latency.quantileSeconds(0.99));
  }

  /** Returns the text of {@code figures.json}. */
  public String json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("version", VERSION);
    json.put("all", counts(all));
    json.put("outsideFaults", counts(outsideFaults));
    json.put("underFaults", counts(underFaults));
    json.put("faults", faults);
    json.put("faultsNotObserved", notObserved);
    json.put("recoverySeconds", JsonFigure.of(recoverySeconds));
    json.put("latencyMedianSeconds", JsonFigure.of(latencyMedianSeconds));
    json.put("latency99Seconds", JsonFigure.of(latency99Seconds));
    return Json.indented(json) + "\n";
  }

  /**
   * Reads the output of {@link #json}.
   *
   * @throws IllegalArgumentException if its format version is unknown; the message is meant to
   *     follow the file name
   */
  static RunFigures of(JsonNode json) {
    if (json.path("version").asInt(1) != VERSION || !json.path("all").isObject()) {
      throw new IllegalArgumentException("is not of version " + VERSION);
    }
    return new RunFigures(
        counts(json.path("all")),
        counts(json.path("outsideFaults")),
        counts(json.path("underFaults")),
        json.path("faults").asInt(0),
        json.path("faultsNotObserved").asInt(0),
        JsonFigure.read(json.path("recoverySeconds")),
        JsonFigure.read(json.path("latencyMedianSeconds")),
        JsonFigure.read(json.path("latency99Seconds")));
  }

  private static Map<String, Object> counts(OperationCounts counts) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("ok", counts.ok());
    json.put("casMismatch", counts.refused());
    json.put("fail", counts.fail());
    json.put("info", counts.info());
    json.put("nanos", counts.nanos());
    json.put("okRate", JsonFigure.of(counts.okRate()));
    json.put("answeredRate", JsonFigure.of(counts.answeredRate()));
    return json;
  }

  private static OperationCounts counts(JsonNode json) {
    long ok = json.path("ok").asLong(0);
    long refused = json.path("casMismatch").asLong(0);
    long fail = json.path("fail").asLong(0);
    long info = json.path("info").asLong(0);
    long nanos = json.path("nanos").asLong(0);
    // The files of earlier releases have only the counts.
    return json.has("okRate")
        ? new OperationCounts(
            ok,
            refused,
            fail,
            info,
            nanos,
            JsonFigure.read(json.path("okRate")),
            JsonFigure.read(json.path("answeredRate")))
        : new OperationCounts(ok, refused, fail, info, nanos);
  }
}
