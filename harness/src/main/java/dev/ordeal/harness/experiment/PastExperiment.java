package dev.ordeal.harness.experiment;

import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * An experiment in the run store, summarized from its {@code experiment.json}.
 *
 * @param directory its directory, whose trial name is the name of the experiment
 * @param hypothesis the hypothesis
 * @param outcome the outcome; empty if the file is missing or cannot be read
 * @param repetitions the number of repetitions that ran
 * @param trouble the reason why the file cannot be read, in a sentence
 */
public record PastExperiment(
    RunDirectory directory,
    String hypothesis,
    Optional<ConditionResult.Outcome> outcome,
    int repetitions,
    Optional<String> trouble) {

  /**
   * Lists the experiments in a run store, newest first.
   *
   * @throws IOException with one line, if a directory cannot be read
   */
  public static List<PastExperiment> list(Path store) throws IOException {
    List<PastExperiment> experiments = new ArrayList<>();
    Path home = store.resolve(Experiment.EXPERIMENTS);
    if (Files.isDirectory(home, LinkOption.NOFOLLOW_LINKS)) {
      for (RunDirectory each : new RunStore(home).list()) {
        experiments.add(read(each));
      }
    }
    return experiments;
  }

  private static PastExperiment read(RunDirectory directory) {
    Path file = directory.path().resolve(Experiment.RECORD);
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return unreadable(directory, "is missing: no repetition has finished.");
    }
    try {
      StoredFormat.EXPERIMENT.checkJson(file, "version");
      ExperimentRecord record = ExperimentRecord.read(Files.readString(file));
      return new PastExperiment(
          directory,
          Objects.requireNonNullElse(record.hypothesis(), ""),
          Optional.ofNullable(record.outcome()),
          record.repetitions() == null ? 0 : record.repetitions().size(),
          Optional.empty());
    } catch (JacksonException e) {
      return unreadable(directory, "cannot be read: " + e.getOriginalMessage());
    } catch (IOException e) {
      return unreadable(directory, "cannot be read: " + e.getMessage());
    }
  }

  private static PastExperiment unreadable(RunDirectory directory, String problem) {
    return new PastExperiment(
        directory, "", Optional.empty(), 0, Optional.of(Experiment.RECORD + " " + problem));
  }
}
