package dev.ordeal.harness.nightly;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.text.Json;
import dev.ordeal.history.text.Limits;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.runner.plan.FileTrial;
import dev.ordeal.runner.plan.TrialDetails;
import dev.ordeal.runner.plan.TrialOptions;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.file.TargetFile;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.FileException;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.targetapi.yaml.Yaml;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The file of regressions: trials that failed in earlier nightly runs, in YAML that people can
 * read, edit and commit. Each change locks and rereads the file, so shards on one machine can share
 * it.
 *
 * @param file the YAML file; it need not exist
 * @param lock the file to lock during a change
 * @param registry looks up targets, workloads, faults and environments by name
 * @param night has the secrets that the file lacks; its name begins the trials' names in the run
 *     store
 * @param store the run store
 */
record Regressions(Path file, Path lock, Registry registry, NightFile night, Path store) {
  private static final List<String> KEYS =
      List.of(
          "target",
          "workload",
          "nemesis",
          "environment",
          "seed",
          "trial",
          "slot",
          "kind",
          "reason",
          "since",
          "passed");
  private static final List<String> KINDS = List.of("invalid", "error");
  private static final String HEAD =
      """
      # Trials that failed in earlier nightly runs. ordeal nightly repeats them first and updates
      # this file: an entry that passes often enough is removed. You may delete entries yourself.
      """;

  /**
   * Reads the file.
   *
   * @throws FileException with the position and the problem in one line
   */
  List<Regression> read() {
    if (Files.notExists(file)) {
      return List.of();
    }
    Fields fields =
        Yaml.read(file, Limits.REGRESSION_VALUES)
            .document(StoredFormat.NIGHT, List.of("regressions"));
    Value entries = fields.required("regressions");
    List<Regression> regressions = new ArrayList<>();
    if (!entries.isEmptyList()) {
      entries.list().forEach(entry -> regressions.add(entry(entry, regressions.size())));
    }
    return List.copyOf(regressions);
  }

  private Regression entry(Value value, int place) {
    Fields fields = value.fields(KEYS);
    TrialDetails flags =
        fields
            .optional("trial")
            .map(trial -> TrialDetails.read(trial.fields(TrialOptions.ofFiles())))
            .orElse(TrialDetails.NONE);
    for (NightFile.Block block : night.matrix()) {
      if (block.targets().stream()
          .map(Value::scalar)
          .anyMatch(fields.required("target").scalar()::equals)) {
        flags = flags.unmaskedBy(block.flags());
      }
    }
    FileTrial named =
        new FileTrial(
            fields.required("target"),
            fields.required("workload"),
            fields.required("nemesis"),
            fields.required("environment"),
            flags);
    long seed = fields.required("seed").whole(0, Long.MAX_VALUE);
    TrialPlan plan = named.plan(registry, builder -> builder.store(store).seed(seed));
    return new Regression(
        plan.change().name(NightPlan.folder(night.name(), Configuration.label(plan))).plan(),
        fields.optional("slot").map(slot -> (int) slot.whole(0, Integer.MAX_VALUE)).orElse(place),
        fields.optional("kind").map(kind -> kind.oneOf(KINDS)).orElse("invalid"),
        fields.optional("reason").map(Value::scalar).orElse(""),
        fields.optional("since").map(Value::scalar).orElse(""),
        fields.optional("passed").map(passed -> (int) passed.whole(0, 1_000_000)).orElse(0));
  }

  /** Updates the file from its current content, so that changes of other processes are kept. */
  void change(UnaryOperator<List<Regression>> change) throws IOException {
    Files.createDirectories(lock.getParent());
    try (FileChannel channel =
            FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock held = channel.lock()) {
      List<Regression> before = read();
      List<Regression> after = change.apply(before);
      if (held.isValid() && !after.equals(before)) {
        write(text(after));
      }
    }
  }

  private void write(String text) throws IOException {
    Path whole = file.toAbsolutePath();
    Files.createDirectories(whole.getParent());
    Path draft = whole.resolveSibling("." + whole.getFileName() + ".draft");
    Files.writeString(draft, text);
    Files.move(draft, whole, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  static String text(List<Regression> regressions) {
    StringBuilder text = new StringBuilder(HEAD);
    text.append(regressions.isEmpty() ? "regressions: []\n" : "regressions:\n");
    // JSON is valid YAML, and always quoted correctly.
    for (Regression each : regressions) {
      TrialPlan plan = each.plan();
      String target = plan.target().name();
      text.append("  - target: ").append(TargetFile.isPath(target) ? Json.compact(target) : target);
      text.append("\n    workload: ").append(plan.workload().name());
      text.append("\n    nemesis: ").append(Json.compact(plan.nemesis().text()));
      text.append("\n    environment: ").append(plan.environment().name());
      text.append("\n    seed: ").append(plan.seed());
      text.append("\n    trial: ").append(Json.compact(TrialDetails.of(plan)));
      text.append("\n    slot: ").append(each.slot());
      text.append("\n    kind: ").append(each.kind());
      text.append("\n    reason: ").append(Json.compact(each.reason()));
      text.append("\n    since: ").append(Json.compact(each.since()));
      text.append("\n    passed: ").append(each.passed()).append('\n');
    }
    return text.toString();
  }
}
