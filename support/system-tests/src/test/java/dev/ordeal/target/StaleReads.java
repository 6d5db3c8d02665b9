package dev.ordeal.target;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.FixedBug;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.target.microraft.MicroRaftTarget;
import dev.ordeal.target.raft.NamedNodes;
import dev.ordeal.target.raft.RaftTarget;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Map;

/** MicroRaft with a bug that is quickly found: before version 3, nodes read their own memory. */
public record StaleReads(Settings settings) implements RaftTarget, SearchableTarget {
  private static final Setting<String> VERSION =
      new Setting<>(
          "version", ValueType.oneOf("0", "1", "2", "3"), "3", "0 does not start; 3 is right");

  /** The version without the bug. */
  public StaleReads() {
    this(Settings.of(VERSION));
  }

  @Override
  public List<FixedBug> fixedBugs() {
    return List.of(
        new FixedBug("mended", "1", "3", FixedBug.Symptom.WRONG_ANSWER),
        new FixedBug("still-there", "1", "2"),
        new FixedBug("never-starts", "0", "3", FixedBug.Symptom.STANDSTILL),
        new FixedBug("broken-fix", "1", "0"));
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of();
  }

  @Override
  public Target with(Settings chosen) {
    return new StaleReads(chosen);
  }

  @Override
  public String name() {
    return "stale-reads";
  }

  @Override
  public String description() {
    return "MicroRaft with stale reads";
  }

  @Override
  public ClassPath library() {
    return new MicroRaftTarget().library();
  }

  @Override
  public Launch launch(NodeView view) {
    if (version().equals("0")) {
      return NamedNodes.launch(view, server("no.such.Main", 64), settings);
    }
    String reads = version().equals("3") ? "linearizable" : "local";
    return new MicroRaftTarget().with(Map.of("reads", reads, "timeout", 2)).launch(view);
  }
}
