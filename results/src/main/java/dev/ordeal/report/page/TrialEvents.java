package dev.ordeal.report.page;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.report.DiskFailure;
import dev.ordeal.report.NodeNames;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The contents of {@code moments.jsonl}: the clock at the start of the trial, which dates the lines
 * of logs, the version of the system, the leaders over time, and remarks on the verdict.
 *
 * @param begunAt the wall clock at the start of the trial, or null if it is unknown
 * @param environmentNanos the simulated clock at the start of the trial
 * @param version the version that a node reported, or an empty text
 * @param leaderships the leaders, in order of time
 * @param traps the events of programs at which a fault landed
 * @param remarks reasons to trust the verdict less, without a full stop
 * @param broken the first violation of an invariant
 */
record TrialEvents(
    Instant begunAt,
    long environmentNanos,
    String version,
    List<Leadership> leaderships,
    List<Trap> traps,
    List<String> remarks,
    Optional<Broken> broken) {
  /** Stands for a missing file. */
  static final TrialEvents NONE =
      new TrialEvents(null, 0, "", List.of(), List.of(), List.of(), Optional.empty());

  /**
   * The leaders from one time until the next change.
   *
   * @param nanos the time since the trial began
   * @param leaders the leading node of each group; a group without a known leader is missing
   */
  record Leadership(long nanos, Map<String, String> leaders) {
    long groupsOf(String node) {
      return leaders.values().stream().filter(node::equals).count();
    }
  }

  /**
   * The rule of an invariant, and when it was broken.
   *
   * @param isStandstill whether a wait ran out, so that all else at that instant came afterwards
   */
  record Broken(long nanos, String rule, boolean isStandstill) {}

  /** An event in words, such as {@code before create "epoch.tmp"}. */
  record Trap(long nanos, String node, String event) {}

  /** Reads the file up to its first damaged line, which {@code problems} then mentions. */
  static TrialEvents read(Path file, NodeNames names, List<String> problems) {
    if (Files.notExists(file)) {
      return NONE;
    }
    Instant begunAt = null;
    long environmentNanos = 0;
    String version = "";
    Optional<Broken> broken = Optional.empty();
    List<Leadership> leaderships = new ArrayList<>();
    List<Trap> traps = new ArrayList<>();
    List<String> remarks = new ArrayList<>();
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode json = JSON.readTree(line);
        if (json.has("begunAt")) {
          begunAt = Instant.parse(json.path("begunAt").asString(""));
          environmentNanos = json.path("environmentNanos").asLong(0);
        } else if (json.path("leaders").isObject()) {
          Map<String, String> leaders = new TreeMap<>();
          json.path("leaders")
              .properties()
              .forEach(
                  leader -> leaders.put(leader.getKey(), names.of(leader.getValue().asString(""))));
          leaderships.add(new Leadership(json.path("time").asLong(0), leaders));
        } else if (json.path("version").isString()) {
          version = json.path("version").asString("");
        } else if (json.path("broken").isString()) {
          broken =
              Optional.of(
                  new Broken(
                      json.path("time").asLong(0),
                      json.path("broken").asString(""),
                      json.path("standstill").asBoolean(false)));
        } else if (json.path("trap").isString()) {
          traps.add(
              new Trap(
                  json.path("time").asLong(0),
                  names.of(json.path("node").asString("")),
                  json.path("trap").asString("")));
        } else if (json.path("remark").isString()) {
          remarks.add(json.path("remark").asString(""));
        }
      }
    } catch (JacksonException | DateTimeParseException damaged) {
      problems.add(file.getFileName() + " is damaged; this page shows its beginning.");
    } catch (IOException e) {
      problems.add(DiskFailure.of("read", file.getFileName(), e).getMessage());
    }
    if (leaderships.stream().allMatch(each -> each.leaders().isEmpty())) {
      leaderships.clear();
    }
    leaderships.sort(Comparator.comparingLong(Leadership::nanos));
    return new TrialEvents(
        begunAt,
        environmentNanos,
        version,
        List.copyOf(leaderships),
        traps.stream().distinct().toList(),
        List.copyOf(remarks),
        broken);
  }
}
