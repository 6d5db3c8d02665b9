package dev.ordeal.report.page;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryReader;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.report.Availability;
import dev.ordeal.report.DiskFailure;
import dev.ordeal.report.NodeNames;
import dev.ordeal.report.RecordedHistory;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.log.LogClock;
import dev.ordeal.report.log.LogLine;
import dev.ordeal.report.log.NodeLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What a report shows: the files of a run, as far as they can be read, or a history from elsewhere.
 *
 * @param name the name of the trial, or of the file with the history
 * @param run the directory, or null if the history does not belong to a run
 * @param trial {@code trial.json}, or a missing node
 * @param verdict {@code verdict.json}, or a missing node
 * @param messages {@code messages.json}, or a missing node
 * @param history the history, or null
 * @param operations the operations one by one, packed for the page
 * @param availability the availability over the history; null without history or times
 * @param events the leaders and the clock of the trial
 * @param source goes through the events of the history again
 * @param problems why some files could not be read, in sentences
 */
record ReportData(
    String name,
    RunDirectory run,
    JsonNode trial,
    JsonNode verdict,
    JsonNode messages,
    RecordedHistory history,
    OperationStream.Packed operations,
    Availability availability,
    TrialEvents events,
    Consumer<Consumer<Event>> source,
    List<String> problems) {

  private static final int NODES_MAX = 32;

  static ReportData read(RunDirectory run) {
    List<String> problems = new ArrayList<>();
    JsonNode verdict = json(run.verdict(), problems);
    return read(run, verdict, problems);
  }

  /** Reads a run, and takes this verdict instead of its own. */
  static ReportData read(RunDirectory run, JsonNode verdict) {
    return read(run, verdict, new ArrayList<>());
  }

  private static ReportData read(RunDirectory run, JsonNode verdict, List<String> problems) {
    JsonNode trial = json(run.trial(), problems);
    OperationStream operations = new OperationStream();
    RunWording wording = RunWording.of(trial);
    RecordedHistory history = history(run.history(), wording, operations, problems);
    TrialEvents events = TrialEvents.read(run.events(), wording.names(), problems);
    return new ReportData(
        trial.path("name").asString(run.trialName()),
        run,
        trial,
        wording.verdict(verdict),
        Files.exists(run.messages()) ? json(run.messages(), problems) : MissingNode.getInstance(),
        history,
        operations.done(),
        history == null ? null : Availability.of(history),
        events,
        reader -> readAgain(run.history(), event -> reader.accept(wording.event(event))),
        List.copyOf(problems));
  }

  /** Reads nothing but the verdict of a run. */
  static ReportData ofVerdict(RunDirectory run) {
    return new ReportData(
        run.trialName(),
        run,
        MissingNode.getInstance(),
        json(run.verdict(), new ArrayList<>()),
        MissingNode.getInstance(),
        null,
        null,
        null,
        TrialEvents.NONE,
        reader -> {},
        List.of());
  }

  /** Takes a history that is already read, and its verdict in the form of {@code verdict.json}. */
  static ReportData of(String name, History history, JsonNode verdict) {
    OperationStream operations = new OperationStream();
    for (Event event : history.events()) {
      if (!event.isNemesis()) {
        operations.accept(event);
      }
    }
    RecordedHistory recorded = RecordedHistory.of(history);
    return new ReportData(
        name,
        null,
        MissingNode.getInstance(),
        verdict,
        MissingNode.getInstance(),
        recorded,
        operations.done(),
        recorded.endNanos() == 0 ? null : Availability.of(recorded),
        TrialEvents.NONE,
        history.events()::forEach,
        recorded.notes());
  }

  private static JsonNode json(Path file, List<String> problems) {
    try {
      if (Files.exists(file)) {
        return JSON.readTree(Files.readAllBytes(file));
      }
      problems.add(file.getFileName() + " does not exist.");
    } catch (JacksonException e) {
      problems.add(file.getFileName() + " is not valid JSON: " + e.getOriginalMessage());
    } catch (IOException e) {
      problems.add(DiskFailure.of("read", file.getFileName(), e).getMessage());
    }
    return MissingNode.getInstance();
  }

  private static RecordedHistory history(
      Path file, RunWording wording, OperationStream operations, List<String> problems) {
    if (Files.notExists(file)) {
      problems.add(file.getFileName() + " does not exist.");
      return null;
    }
    try {
      RecordedHistory history = RecordedHistory.read(file, wording::event, operations::accept);
      problems.addAll(history.notes());
      return history;
    } catch (IOException e) {
      problems.add(DiskFailure.of("read", file.getFileName(), e).getMessage());
    } catch (RuntimeException e) {
      problems.add("The history could not be read: " + e);
    }
    return null;
  }

  /** Stops silently at an unreadable line, which the first reading has already reported. */
  static void readAgain(Path file, Consumer<Event> events) {
    try (HistoryReader reader = JsonlHistory.open(file)) {
      for (Event event = reader.next(); event != null; event = reader.next()) {
        events.accept(event);
      }
    } catch (IOException unreadable) {
      return;
    }
  }

  /** Goes through the history, which may be too long to be held in memory. */
  void eachEvent(Consumer<Event> reader) {
    source.accept(reader);
  }

  /** Goes through the logs of the nodes, if it is known when the trial began. */
  void eachLogLine(Consumer<LogLine> reader) {
    if (run != null && events.begunAt() != null) {
      NodeNames names = names();
      try {
        NodeLogs.read(
            run.nodes(),
            new LogClock(events.begunAt(), events.environmentNanos()),
            line -> reader.accept(line.at(names.of(line.node()))));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * Returns whether this is a run of a simulation test, whose operations only record its progress.
   */
  boolean isTest() {
    return trial.path("workload").path("name").asString("").equals("test");
  }

  NodeNames names() {
    return NodeNames.from(trial);
  }

  boolean failed() {
    return verdict.path("verdict").asString("").equals("invalid");
  }

  /** Returns the nodes of the plan, or else those that the history names. */
  List<String> nodes() {
    List<String> planned = new ArrayList<>();
    trial.path("nodes").forEach(node -> planned.add(node.asString("")));
    if (!planned.isEmpty()) {
      return planned.stream().map(names()::of).toList();
    }
    Set<String> named = new TreeSet<>();
    history.faults().forEach(fault -> named.addAll(fault.nodes()));
    eachEvent(event -> Optional.ofNullable(event.node()).ifPresent(named::add));
    return named.stream().limit(NODES_MAX).toList();
  }

  /** Returns the first counterexample of the verdict and its parts, or a missing node. */
  JsonNode counterexample() {
    return find("counterexample", JsonNode::isObject);
  }

  /** Returns the operations that prove the violation, with their roles. */
  JsonNode involved() {
    return find("involved", involved -> involved.isArray() && !involved.isEmpty());
  }

  /**
   * Returns the operation with the wrong result, or null. For a linearizability checker it is the
   * one without a valid linearization point.
   */
  ReportedOperation firstError() {
    JsonNode unplaced = counterexample().path("unplaced");
    return unplaced.isObject()
        ? ReportedOperation.of(unplaced)
        : StreamSupport.stream(involved().spliterator(), false)
            .min(Comparator.comparing(each -> !each.path("role").asString("").equals("wrong")))
            .map(ReportedOperation::of)
            .orElse(null);
  }

  /** Returns a field of the verdict, or of the first part that has it, or a missing node. */
  JsonNode find(String field, Predicate<JsonNode> accepted) {
    Deque<JsonNode> verdicts = new ArrayDeque<>(List.of(verdict));
    while (!verdicts.isEmpty()) {
      JsonNode next = verdicts.remove();
      if (accepted.test(next.path(field))) {
        return next.path(field);
      }
      next.path("parts").forEach(verdicts::add);
    }
    return MissingNode.getInstance();
  }
}
