package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Progress;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.simulator.SimulatorJvm;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class SimulatorWorkerTests {
  private final List<ProcessHandle> others = ProcessHandle.current().children().toList();
  private final PrintStream realErr = System.err;
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir private Path store;

  /** Notes what it hears, and the processes that this JVM has started by then. */
  private class Notes implements TrialListener {
    final List<String> heard = new ArrayList<>();
    final Set<ProcessHandle> workers = new LinkedHashSet<>();
    Path run = store;

    @Override
    public void planned(TrialPlan plan, Path directory) {
      run = directory;
    }

    @Override
    public void began(long environmentNanos) {
      heard.add("began");
      ProcessHandle.current()
          .children()
          .filter(each -> !others.contains(each))
          .forEach(workers::add);
    }

    @Override
    public void progress(Progress progress) {
      heard.add(progress.phase());
    }

    @Override
    public void said(String line) {
      heard.add(line);
    }

    @Override
    public void judged(TrialResult result) {
      heard.add("judged");
    }
  }

  @BeforeAll
  static void requireJdk() {
    NoisyTarget.requireJdk();
  }

  @BeforeEach
  void captureErr() {
    System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
  }

  @AfterEach
  void restoreErr() {
    System.setErr(realErr);
  }

  @Test
  @Tag("java")
  void one_worker_serves_stored_trials_second_runs_and_searches_whatever_they_print()
      throws Exception {
    TrialPlan plan = NoisyTarget.plan(store, Duration.ofSeconds(2));
    Notes notes = new Notes();

    try (TrialSimulator simulator = new TrialSimulator()) {
      TrialResult stored = simulator.store(plan, notes);
      assertThat(stored.verdict().status()).isEqualTo(Verdict.Status.INVALID);
      assertThat(stored.remarks())
          .satisfiesExactly(
              first -> assertThat(first).contains("second run parted at step"),
              second -> assertThat(second).startsWith("no fault was injected"));
      assertThat(notes.heard).containsSubsequence("began", "running", "checking", "judged");

      assertThat(simulator.run(plan).verdict().status()).isEqualTo(Verdict.Status.INVALID);
      simulator.store(plan, notes);
    }

    assertThat(notes.workers).hasSize(1).noneMatch(ProcessHandle::isAlive);
    assertThat(err.toString(StandardCharsets.UTF_8))
        .containsSubsequence(Collections.nCopies(5, NoisyTarget.NOISE));
  }

  @Test
  @Tag("java")
  void an_interrupted_thread_ends_the_worker_and_keeps_the_history() throws Exception {
    Notes notes =
        new Notes() {
          @Override
          public void progress(Progress progress) {
            if (progress.ok() > 0) {
              Thread.currentThread().interrupt();
            }
          }
        };

    assertThatThrownBy(() -> Trial.run(NoisyTarget.plan(store, Duration.ofDays(1)), notes))
        .isInstanceOfSatisfying(
            TrialException.class,
            e -> assertThat(e.kind()).isEqualTo(TrialException.Kind.INTERRUPTED));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(notes.workers).hasSize(1).noneMatch(ProcessHandle::isAlive);
    assertThat(JsonlHistory.read(notes.run.resolve("history.jsonl")).events()).isNotEmpty();
    assertThat(notes.run.resolve("nodes/n1")).isNotEmptyDirectory();
  }

  @Test
  void a_jvm_that_does_not_start_is_not_awaited() throws Exception {
    Path java = Files.createDirectories(store.resolve("jdk/bin")).resolve("java");
    Files.writeString(store.resolve("jdk/release"), "JAVA_VERSION=\"25\"");
    Files.writeString(java, "#!/bin/sh\necho no room for the heap\nexit 3\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    TrialPlan plan = NoisyTarget.plan(store, Duration.ofSeconds(2));

    String before = System.setProperty(SimulatorJvm.PROPERTY, store.resolve("jdk").toString());
    try {
      assertThatThrownBy(() -> Trial.run(plan, TrialListener.NONE))
          .isInstanceOf(TrialException.class)
          .hasMessage("the JVM that simulates the nodes ended with exit code 3");
    } finally {
      System.getProperties().compute(SimulatorJvm.PROPERTY, (name, now) -> before);
    }
    assertThat(err.toString(StandardCharsets.UTF_8)).contains("no room for the heap");
  }

  @Test
  @Tag("java")
  void a_worker_is_replaced_once_a_library_has_been_fetched() throws Exception {
    TrialPlan plan = NoisyTarget.plan(store, Duration.ofSeconds(1));
    Notes notes = new Notes();
    String before = System.getProperty("java.class.path");

    try (TrialSimulator simulator = new TrialSimulator()) {
      simulator.store(plan, notes);
      System.setProperty("java.class.path", before + File.pathSeparator + store);
      simulator.store(plan, notes);

      assertThat(notes.workers).map(ProcessHandle::isAlive).containsExactly(false, true);
    } finally {
      System.setProperty("java.class.path", before);
    }
  }
}
