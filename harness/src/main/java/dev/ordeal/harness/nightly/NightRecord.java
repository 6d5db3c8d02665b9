package dev.ordeal.harness.nightly;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordeal.history.text.Json;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The content of {@code night.json}: the results that later nightly runs compare theirs with.
 *
 * @param version the version of the file format; files without this field have version 1
 * @param seed the seed of the nightly run
 * @param shard the shard that ran
 * @param ended whether the run finished; files without this field are of runs that did
 * @param trials the trials in order
 */
record NightRecord(
    Integer version,
    long seed,
    Shard shard,
    Boolean ended,
    List<Entry> trials,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SearchOutcome> searches) {
  private static final int VERSION = StoredFormat.NIGHT.version();
  private static final JsonMapper JSON =
      Json.STORED_JSON.rebuild().addModule(OptionalNumbers.module()).build();

  /**
   * One trial; see {@link TrialOutcome}.
   *
   * @param run the trial's run directory relative to that of the nightly run, or an empty text
   */
  record Entry(
      @JsonProperty("cell") String configuration,
      long seed,
      boolean regression,
      @JsonProperty("outcome") TrialOutcome.Kind kind,
      String reason,
      String detail,
      String run,
      long tookMillis,
      @JsonUnwrapped TrialMetrics metrics,
      String settings) {

    /** Older files lack some of the texts. */
    Entry {
      configuration = textOrEmpty(configuration);
      reason = textOrEmpty(reason);
      detail = textOrEmpty(detail);
      run = textOrEmpty(run);
      settings = textOrEmpty(settings);
    }

    private static String textOrEmpty(String text) {
      return text == null ? "" : text;
    }

    static Entry of(TrialOutcome outcome, RunDirectory night) {
      NightTrial trial = outcome.trial();
      return new Entry(
          trial.configuration().label(),
          trial.seed(),
          trial.regression().isPresent(),
          outcome.kind(),
          outcome.reason(),
          outcome.detail(),
          outcome.directory().map(night::pathTo).orElse(""),
          outcome.wallNanos() / 1_000_000,
          outcome.metrics(),
          trial.configuration().settings());
    }
  }

  /** Copies the trials. */
  NightRecord {
    version = version == null ? 1 : version;
    ended = ended == null || ended;
    trials = trials == null ? List.of() : List.copyOf(trials);
    searches = searches == null ? List.of() : List.copyOf(searches);
  }

  NightRecord(long seed, Shard shard, boolean ended, List<Entry> trials) {
    this(VERSION, seed, shard, ended, trials, List.of());
  }

  NightRecord with(List<SearchOutcome> outcomes) {
    return new NightRecord(version, seed, shard, ended, trials, outcomes);
  }

  String json() {
    return Json.write(JSON.writerWithDefaultPrettyPrinter(), this) + "\n";
  }

  /**
   * Reads a {@code night.json}.
   *
   * @throws IOException if it cannot be read, or is of a later version
   * @throws IllegalArgumentException with the problem in one line, if it is damaged
   */
  static NightRecord read(Path file) throws IOException {
    StoredFormat.NIGHT.checkJson(file, "version");
    return read(Files.readString(file));
  }

  /**
   * Reads the text of a {@code night.json}.
   *
   * @throws IllegalArgumentException with the problem in one line
   */
  static NightRecord read(String text) {
    NightRecord night;
    try {
      night = JSON.readValue(text, NightRecord.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
    if (night == null || night.version != VERSION) {
      throw new IllegalArgumentException("its version is not " + VERSION);
    }
    if (night.shard == null || night.trials.stream().anyMatch(each -> each.kind == null)) {
      throw new IllegalArgumentException("a shard or an outcome is missing");
    }
    return night;
  }
}
