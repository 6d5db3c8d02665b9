package dev.ordeal.runner.owntests;

import dev.ordeal.environments.ErrorLines;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.phases.Recorder;
import dev.ordeal.runner.walk.TestCommand;
import java.util.BitSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Writes the history that a {@link CommandChecker} reads. */
public final class CommandHistory {
  private static final int OUTPUT_CHARS = 4_000;

  /** A command that has begun. */
  record Begun(TestCommand command, int process) {}

  /** The key of a run of ordinary tests. */
  static final String SUITE = "tests";

  private final Recorder recorder;

  /** The processes that are busy, or have had an unknown outcome. */
  private final BitSet used = new BitSet();

  public CommandHistory(Recorder recorder) {
    this.recorder = recorder;
  }

  Begun begin(TestCommand command) {
    Operation run = new Operation(TestCommandsTarget.RUN, command.name(), null);
    return new Begun(command, invoke(run, command.container()));
  }

  void exited(Begun begun, int code, String output) {
    String shown = Secrets.masked(output).strip();
    String error =
        "%s in %s exited with code %s%.300s"
            .formatted(
                begun.command.name(),
                begun.command.container(),
                code,
                ErrorLines.lastWords(shown.lines().toList()).map(": "::concat).orElse(""));
    end(
        begun,
        code == 0 ? EventType.OK : EventType.FAIL,
        shown.substring(Math.max(0, shown.length() - OUTPUT_CHARS)),
        code == 0 ? null : error);
  }

  /** Records the start of ordinary tests, and returns their process. */
  public int beginSuite(String container) {
    return invoke(new Operation(TestCommandsTarget.RUN, SUITE, null), container);
  }

  public void endSuite(int process, String container, String output, Optional<String> error) {
    complete(
        process,
        error.isEmpty() ? EventType.OK : EventType.FAIL,
        new Operation(
            TestCommandsTarget.RUN,
            SUITE,
            output.substring(Math.max(0, output.length() - OUTPUT_CHARS))),
        container,
        error.orElse(null));
  }

  /**
   * Records the start of a write, and returns what records its end. One that is not accepted may
   * still take effect.
   */
  public Consumer<Optional<String>> beginWrite(int id, String place) {
    Operation write = new Operation("write", null, (long) id);
    int process = invoke(write, place);
    return error ->
        complete(
            process,
            error.isEmpty() ? EventType.OK : EventType.INFO,
            write,
            place,
            error.orElse(null));
  }

  void killed(Begun begun, String why) {
    end(begun, EventType.INFO, null, why);
  }

  private void end(Begun begun, EventType type, String output, String error) {
    Operation run = new Operation(TestCommandsTarget.RUN, begun.command.name(), output);
    complete(begun.process, type, run, begun.command.container(), error);
  }

  void violated(Violation assertion) {
    note(
        new Operation(CommandChecker.ASSERT, Secrets.masked(assertion.rule()), null),
        EventType.FAIL,
        assertion.observed());
  }

  void doubt(String sentence) {
    note(new Operation(CommandChecker.DOUBT, null, null), EventType.INFO, sentence);
  }

  public void recovered(RecoveryResult result) {
    note(result.asOperation(), result.outcome().isFailure() ? EventType.FAIL : EventType.OK, null);
  }

  void reached(SortedMap<String, Boolean> reached) {
    note(new Operation(CommandChecker.SOMETIMES, null, reached), EventType.OK, null);
  }

  private void note(Operation operation, EventType type, String error) {
    complete(invoke(operation, null), type, operation, null, error);
  }

  private int invoke(Operation operation, String container) {
    int process = used.nextClearBit(0);
    used.set(process);
    recorder.record(process, EventType.INVOKE, operation, container, null);
    return process;
  }

  private void complete(
      int process, EventType type, Operation operation, String container, String error) {
    used.set(process, type == EventType.INFO);
    recorder.record(process, type, operation, container, error);
  }
}
