package dev.ordeal.harness.bench;

import static dev.ordeal.history.text.Json.STORED_JSON;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordeal.history.text.Json;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * A stored run of benchmarks.
 *
 * @param format the version of the file format, 1
 * @param version the version of Ordeal
 * @param started when the run began, in ISO 8601
 * @param quick whether it was a short run with inaccurate results
 * @param load the load average before the run; negative if unknown
 * @param machine the machine
 * @param results all results in JMH's JSON format
 */
public record BenchmarkRun(
    int format,
    String version,
    @JsonProperty(required = true) String started,
    boolean quick,
    double load,
    @JsonProperty(required = true) Machine machine,
    @JsonProperty(required = true) JsonNode results) {

  /** The fields of a JMH result that are shown; {@code params} may be null. */
  record Result(
      @JsonProperty(required = true) String benchmark,
      @JsonProperty(required = true) String mode,
      Map<String, String> params,
      @JsonProperty(required = true) Score primaryMetric,
      @JsonProperty(required = true) Map<String, Score> secondaryMetrics) {

    /** Returns the primary score as "ops", and the scores of the counters by their names. */
    Map<String, Score> scores() {
      Map<String, Score> scores = new LinkedHashMap<>(Map.of("ops", primaryMetric));
      scores.putAll(secondaryMetrics);
      return scores;
    }
  }

  /**
   * A score of a JMH result.
   *
   * @param scoreError half of the 99.9 % confidence interval; NaN with too few iterations
   * @param rawData the scores of the iterations of each fork
   */
  record Score(
      double score,
      double scoreError,
      @JsonProperty(required = true) String scoreUnit,
      @JsonProperty(required = true) List<List<Double>> rawData) {}

  /** Reads the text of JMH's JSON file. */
  public static JsonNode results(String text) throws IOException {
    return Json.checked(() -> STORED_JSON.readTree(text));
  }

  List<Result> parsedResults() {
    return List.of(Json.converted(() -> STORED_JSON.convertValue(results, Result[].class)));
  }
}
