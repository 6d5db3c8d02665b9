package dev.ordeal.harness.nightly;

import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunStore;
import dev.ordeal.runner.plan.TrialDetails;
import dev.ordeal.runner.plan.TrialOptions;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.FileException;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.targetapi.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The file that describes a nightly run; {@code docs/schema/nightly.schema.json} is its schema.
 *
 * @param name the name of the nightly run and of its trials in the run store
 * @param budget the time limit for all trials and searches of a shard together
 * @param matrix the blocks of configurations
 * @param comparison the thresholds for performance regressions
 * @param keepNights the number of consecutive passes after which a regression is removed
 */
public record NightFile(
    String name,
    Duration budget,
    List<Block> matrix,
    ComparisonRule comparison,
    int keepNights,
    List<NightSearch> searches) {
  private static final List<String> KEYS =
      List.of("name", "budget", "trial", "matrix", "searches", "compare", "regressions");
  private static final List<String> BLOCK_KEYS =
      List.of("targets", "workloads", "nemeses", "environments", "seeds", "trial");
  private static final int SEEDS_MAX = 1_000_000;
  private static final int NIGHTS_MAX = 1_000;

  /** Copies the blocks. */
  public NightFile {
    matrix = List.copyOf(matrix);
    searches = List.copyOf(searches);
  }

  /** Creates a file without searches. */
  public NightFile(
      String name, Duration budget, List<Block> matrix, ComparisonRule comparison, int keepNights) {
    this(name, budget, matrix, comparison, keepNights, List.of());
  }

  /**
   * A block of the matrix: every target with every workload, nemesis, environment and seed. Each
   * name keeps its position in the file.
   *
   * @param targets names of targets
   * @param workloads names of workloads
   * @param nemeses faults, each as after {@code --nemesis}
   * @param environments names of environments
   * @param seeds the seeds of each configuration
   * @param flags the options of each trial
   * @param namesWorkloads whether the file names them; if not, each target runs its usual one
   */
  record Block(
      List<Value> targets,
      List<Value> workloads,
      List<Value> nemeses,
      List<Value> environments,
      Seeds seeds,
      TrialDetails flags,
      boolean namesWorkloads) {}

  /**
   * The seeds of a block's trials.
   *
   * @param fresh the number of new seeds in each nightly run; zero if there are fixed ones
   * @param fixed seeds to use in every nightly run
   */
  record Seeds(int fresh, List<Long> fixed) {
    int count() {
      return fixed.isEmpty() ? fresh : fixed.size();
    }
  }

  /**
   * Reads a file.
   *
   * @throws FileException with the position and the problem in one line
   */
  public static NightFile read(Path file) {
    return of(Yaml.read(file));
  }

  /** Returns the name of its folder in the run store. */
  String folder() {
    return RunStore.folderName(name);
  }

  /** Returns the same file with another budget. */
  public NightFile within(Duration other) {
    return new NightFile(name, other, matrix, comparison, keepNights, searches);
  }

  static NightFile of(Value root) {
    Fields fields = root.document(StoredFormat.NIGHT, KEYS);
    TrialDetails flags = flags(fields.optional("trial"));
    List<Block> matrix = new ArrayList<>();
    List<NightSearch> searches =
        fields.optional("searches").map(Value::list).orElse(List.of()).stream()
            .map(NightSearch::read)
            .toList();
    if (searches.isEmpty() && fields.optional("matrix").isEmpty()) {
      throw fields.wrong("a nightly run needs 'matrix' or 'searches'");
    }
    fields
        .optional("matrix")
        .map(Value::list)
        .orElse(List.of())
        .forEach(block -> matrix.add(block(block, flags)));
    return new NightFile(
        fields.optional("name").map(NightFile::name).orElse("nightly"),
        fields.required("budget").length(),
        matrix,
        fields.optional("compare").map(ComparisonRule::read).orElse(ComparisonRule.STANDARD),
        fields
            .optional("regressions")
            .flatMap(value -> value.fields(List.of("keep-nights")).optional("keep-nights"))
            .map(value -> (int) value.whole(1, NIGHTS_MAX))
            .orElse(5),
        searches);
  }

  private static TrialDetails flags(Optional<Value> value) {
    return value
        .map(given -> TrialDetails.read(given.fields(TrialOptions.ofFiles())))
        .orElse(TrialDetails.NONE);
  }

  static String name(Value value) {
    return value.checked(() -> RunStore.checkedName(value.text()));
  }

  private static Block block(Value value, TrialDetails flags) {
    Fields fields = value.fields(BLOCK_KEYS);
    return new Block(
        words(fields, "targets", value.withText("paxos")),
        words(fields, "workloads", value.withText("register")),
        words(fields, "nemeses", value.withText("partition,kill,pause")),
        words(fields.required("environments")),
        fields.optional("seeds").map(NightFile::seeds).orElse(new Seeds(1, List.of())),
        flags(fields.optional("trial")).over(flags),
        fields.optional("workloads").isPresent());
  }

  private static List<Value> words(Fields fields, String key, Value otherwise) {
    return fields.optional(key).map(NightFile::words).orElse(List.of(otherwise));
  }

  private static List<Value> words(Value list) {
    List<Value> words = list.list();
    List<String> seen = new ArrayList<>();
    for (Value word : words) {
      if (seen.contains(word.text())) {
        throw word.wrong("'" + word.text() + "' is in this list twice");
      }
      seen.add(word.text());
    }
    return words;
  }

  private static Seeds seeds(Value value) {
    if (!value.isList()) {
      if (!value.isWhole()) {
        throw value.wrong("expected a number of seeds, or a list of seeds such as [7, 42]");
      }
      return new Seeds((int) value.whole(1, SEEDS_MAX), List.of());
    }
    List<Long> fixed = new ArrayList<>();
    for (Value seed : value.list()) {
      long number = seed.whole(0, Long.MAX_VALUE);
      if (fixed.contains(number)) {
        throw seed.wrong("the seed " + number + " is in this list twice");
      }
      fixed.add(number);
    }
    return new Seeds(0, List.copyOf(fixed));
  }
}
