package dev.ordeal.simulator.linux;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntConsumer;

/** An {@link Exec} that has been started. Of much output, it keeps the end. */
public final class Execution {
  private static final int MOST_BYTES = 32 << 20;

  private final HostKernel kernel;
  private final int process;
  private final IntConsumer whenEnded;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
  private final ByteArrayOutputStream transcript = new ByteArrayOutputStream();
  private OptionalInt exitCode = OptionalInt.empty();
  private boolean endedWithProgram;

  Execution(HostKernel kernel, int process, IntConsumer whenEnded) {
    this.kernel = kernel;
    this.process = process;
    this.whenEnded = whenEnded;
  }

  /** Returns what it has written to its standard output so far. */
  public byte[] output() {
    return output.toByteArray();
  }

  /** Returns what it has written to its standard error so far. */
  public byte[] errors() {
    return errors.toByteArray();
  }

  /** Returns both streams, in the order in which they were written. */
  public byte[] transcript() {
    return transcript.toByteArray();
  }

  /** Returns its exit code; empty while it runs. */
  public OptionalInt exitCode() {
    return exitCode;
  }

  /** Returns whether it was cut short since the program beside it has ended. */
  public boolean endedWithProgram() {
    return endedWithProgram;
  }

  /** Kills it and all that it has started, with the next steps. */
  public void kill() {
    if (kernel.isEnded()) {
      return;
    }
    kernel.startThread(
        "SIGKILL",
        () -> {
          ExitStatus killed = ExitStatus.killedBy(Signal.SIGKILL);
          for (LinuxProcess each : List.copyOf(kernel.processes())) {
            if (each.origin() == process && !each.isEnded()) {
              each.exit(killed);
            }
          }
          ended(killed.shellCode());
        });
  }

  int process() {
    return process;
  }

  List<Description> streams() {
    Console out = new Console(kernel, this::print);
    return List.of(out, out, new Console(kernel, this::complain));
  }

  private void print(byte[] bytes) {
    append(transcript, bytes);
    append(output, bytes);
  }

  void complain(byte[] bytes) {
    append(transcript, bytes);
    append(errors, bytes);
  }

  private static void append(ByteArrayOutputStream kept, byte[] bytes) {
    if (kept.size() > MOST_BYTES) {
      byte[] old = kept.toByteArray();
      kept.reset();
      kept.write(old, old.length - MOST_BYTES / 2, MOST_BYTES / 2);
    }
    kept.writeBytes(bytes);
  }

  void programEnded() {
    endedWithProgram = exitCode.isEmpty();
    ended(ExitStatus.killedBy(Signal.SIGKILL).shellCode());
  }

  void ended(int code) {
    if (exitCode.isEmpty()) {
      exitCode = OptionalInt.of(code);
      whenEnded.accept(code);
    }
  }
}
