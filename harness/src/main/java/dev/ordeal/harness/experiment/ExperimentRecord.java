package dev.ordeal.harness.experiment;

import static dev.ordeal.history.text.Json.STORED_JSON;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.text.Json;
import dev.ordeal.history.version.StoredFormat;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The content of {@code experiment.json}; see {@link ExperimentResult}. */
public record ExperimentRecord(
    int version,
    String name,
    String hypothesis,
    ConditionResult.Outcome outcome,
    double confidence,
    long seed,
    String faults,
    @JsonInclude(JsonInclude.Include.NON_NULL) String control,
    List<ConditionResult> conditions,
    List<String> doubts,
    List<Trial> repetitions,
    String command,
    String directory) {

  /**
   * One repetition; see {@link Repetition}.
   *
   * @param metrics a field of its own for each metric: a number, {@code "never"} or null
   * @param control the trial of the control group, if there is one
   */
  public record Trial(
      long seed,
      String verdict,
      String reason,
      @JsonAnyGetter @JsonAnySetter Map<String, Object> metrics,
      List<String> unseen,
      String directory,
      String command,
      @JsonInclude(JsonInclude.Include.NON_NULL) Trial control) {

    static Trial of(Repetition repetition) {
      Map<String, Object> metrics = new LinkedHashMap<>();
      for (Metric metric : Metric.values()) {
        Double value = repetition.metrics().get(metric.word());
        // JSON has no infinity.
        metrics.put(
            metric.word(), value != null && value.isInfinite() ? (Object) Metric.NEVER : value);
      }
      return new Trial(
          repetition.seed(),
          repetition.verdict().map(Verdict.Status::word).orElse(null),
          repetition.reason(),
          metrics,
          repetition.unseen(),
          repetition.directory().map(Path::toString).orElse(null),
          repetition.command(),
          repetition.control().map(Trial::of).orElse(null));
    }
  }

  /** Returns the record of a result. */
  public static ExperimentRecord of(ExperimentResult result) {
    return new ExperimentRecord(
        StoredFormat.EXPERIMENT.version(),
        result.file().name(),
        result.file().hypothesis(),
        result.outcome(),
        result.file().confidence(),
        result.seed(),
        result.faults(),
        result.control(),
        result.conditions(),
        result.doubts(),
        result.repetitions().stream().map(Trial::of).toList(),
        result.command(),
        result.directory().path().toString());
  }

  String json() {
    return Json.indented(this) + "\n";
  }

  /**
   * Reads the text of an {@code experiment.json}.
   *
   * @throws tools.jackson.core.JacksonException if it is not one
   */
  static ExperimentRecord read(String text) {
    return STORED_JSON.readValue(text, ExperimentRecord.class);
  }
}
