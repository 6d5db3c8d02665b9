package dev.ordeal.runner;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.harness.Progress;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.phases.LivenessFailure;
import dev.ordeal.targetapi.log.Log;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes {@code moments.jsonl}, which the report uses besides the history. It contains the start
 * time of the trial, by which the report places log lines, the version of the system, every change
 * of leader, and remarks that weaken the verdict. If the file cannot be written, the trial
 * continues.
 */
final class TrialEventLog implements TrialListener, AutoCloseable {
  private static final Log LOG = Log.of(TrialEventLog.class);

  private final BufferedWriter out;
  private Map<String, String> leaders = Map.of();
  private boolean began;
  private boolean broken;

  /**
   * Opens the file, at its end if it exists.
   *
   * @throws IOException if the file cannot be created
   */
  TrialEventLog(Path file) throws IOException {
    out = Files.newBufferedWriter(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  @Override
  public void began(long environmentNanos) {
    began = true;
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("begunAt", Instant.now().toString());
    line.put("environmentNanos", environmentNanos);
    write(line);
  }

  @Override
  public void progress(Progress progress) {
    if (began && !progress.leaders().equals(leaders)) {
      leaders = progress.leaders();
      Map<String, Object> line = new LinkedHashMap<>();
      line.put("time", progress.elapsedNanos());
      line.put("leaders", new TreeMap<>(leaders));
      write(line);
    }
  }

  @Override
  public void version(String version) {
    write(Map.of("version", Secrets.masked(version)));
  }

  /** Writes the rule that the first violation broke, and when. */
  void violation(ObservedViolation first) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("time", first.timeNanos());
    line.put("broken", Secrets.masked(first.violation().rule()));
    if (LivenessFailure.isOne(first.violation().invariant())) {
      line.put("standstill", true);
    }
    write(line);
  }

  /** Writes a remark that weakens the verdict. */
  void remark(String remark) {
    write(Map.of("remark", Secrets.masked(remark)));
  }

  private void write(Map<String, Object> line) {
    if (broken) {
      return;
    }
    try {
      out.write(JSON.writeValueAsString(line));
      out.write('\n');
      out.flush();
    } catch (IOException e) {
      broken = true;
      LOG.warn(
          "cannot write moments.jsonl; the report will lack later changes of leader: {}",
          e.getMessage());
    }
  }

  @Override
  public void close() {
    try {
      out.close();
    } catch (IOException e) {
      LOG.warn("moments.jsonl may be incomplete: {}", e.getMessage());
    }
  }
}
