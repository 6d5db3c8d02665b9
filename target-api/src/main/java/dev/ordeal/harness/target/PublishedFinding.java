package dev.ordeal.harness.target;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A weakness or defect of a system that was published, and how Ordeal shows it: a trial fails with
 * one value of a setting, and passes with another.
 *
 * @param id the name under which it was published, such as {@code ZOOKEEPER-4925}
 * @param summary what goes wrong, in a few words
 * @param setting what makes the difference: a setting of the target, such as {@code version}, or an
 *     option of {@code ordeal test}, such as {@code nemesis}
 * @param fails its value for the trial that fails
 * @param passes its value for the trial that passes
 * @param trial what happens in both trials
 */
public record PublishedFinding(
    String id, String summary, String setting, String fails, String passes, Trial trial) {

  /** What happens in a trial. */
  public sealed interface Trial {}

  /** Operations and faults on simulated nodes, line by line. */
  public record Scenario(String text) implements Trial {}

  /**
   * Random operations and faults on real nodes.
   *
   * @param options the options of {@code ordeal test}, such as {@code nemesis}, and the settings of
   *     the workload, with their values
   */
  public record RealNodes(Map<String, String> options) implements Trial {
    /** Copies the map. */
    public RealNodes {
      options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }
  }
}
