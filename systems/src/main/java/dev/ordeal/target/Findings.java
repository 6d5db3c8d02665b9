package dev.ordeal.target;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.PublishedFinding;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads the scenarios of published findings, which are files beside the classes. */
public final class Findings {
  private static final String VERSION = "version";

  private Findings() {}

  /**
   * Returns a defect that a later version does not have, with the scenario {@code
   * findings/ID.scenario}.
   *
   * @see PublishedFinding
   */
  public static PublishedFinding read(String id, String summary, String fails, String passes) {
    return read(id, summary, VERSION, fails, passes);
  }

  /** Does the same for a finding that depends on another setting than the version. */
  public static PublishedFinding read(
      String id, String summary, String setting, String fails, String passes) {
    String name = "/findings/" + id + ".scenario";
    try (InputStream scenario = Findings.class.getResourceAsStream(name)) {
      if (scenario == null) {
        throw new IllegalStateException("there is no " + name);
      }
      return new PublishedFinding(
          id,
          summary,
          setting,
          fails,
          passes,
          new PublishedFinding.Scenario(new String(scenario.readAllBytes(), UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + name, e);
    }
  }
}
