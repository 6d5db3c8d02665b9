package dev.ordeal.harness.runner;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.environment.Trace;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.history.Event;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.history.JsonlHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;

/** Runs a trial of {@link TrialSimulator} in another JVM, and tells this one what happened. */
final class RemoteTrial implements SimulatorWorker.Task {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /**
   * What to run.
   *
   * @param reader the class of the {@link TrialSimulator.Reader}
   * @param text what it reads
   * @param target the class of the target
   * @param history the file to write the history to
   */
  record Request(String reader, String text, String target, String history) {}

  /**
   * What the file of the history does not tell.
   *
   * @param footprint the states of the target that were reached
   * @param failure why the trial gave up; null if it did not
   * @param message the same in one line
   */
  record Answer(
      Trace trace,
      List<Long> footprint,
      long begunAtNanos,
      long endedAtNanos,
      TrialException.Kind failure,
      String message) {}

  /** Lets a JVM run a trial. */
  static Recording run(SimulatorWorker jvm, Request request)
      throws TrialException, IOException, InterruptedException {
    String text = jvm.call(RemoteTrial.class, JSON.writeValueAsString(request));
    Answer answer = JSON.readValue(text, Answer.class);
    if (answer.failure() != null) {
      throw new TrialException(answer.failure(), answer.message());
    }
    // Violated invariants are seen only in models of nodes, which need no other JVM.
    return new Recording(
        JsonlHistory.read(Path.of(request.history())),
        List.of(),
        answer.trace(),
        BitSet.valueOf(answer.footprint().stream().mapToLong(Long::longValue).toArray()),
        answer.begunAtNanos(),
        answer.endedAtNanos());
  }

  @Override
  public String run(String request) throws IOException, ReflectiveOperationException {
    Request asked = JSON.readValue(request, Request.class);
    return JSON.writeValueAsString(answer(asked));
  }

  private static Answer answer(Request asked) throws IOException, ReflectiveOperationException {
    try {
      TrialSimulator.Reader reader =
          SimulatorWorker.create(TrialSimulator.Reader.class, asked.reader());
      TrialSimulator.Scripted trial = reader.read(asked.text(), Registry.including(asked.target()));
      Recording recording = Recording.of(trial.plan(), trial.script());
      try (HistoryWriter file = JsonlHistory.writer(Path.of(asked.history()))) {
        for (Event event : recording.history().events()) {
          file.append(event);
        }
      }
      return new Answer(
          recording.trace(),
          LongStream.of(recording.footprint().toLongArray()).boxed().toList(),
          recording.begunAtNanos(),
          recording.endedAtNanos(),
          null,
          null);
    } catch (TrialException e) {
      return new Answer(null, null, 0, 0, e.kind(), e.getMessage());
    } catch (IllegalArgumentException e) {
      return new Answer(null, null, 0, 0, TrialException.Kind.REFUSED, e.getMessage());
    }
  }
}
