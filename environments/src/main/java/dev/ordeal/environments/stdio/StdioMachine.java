package dev.ordeal.environments.stdio;

import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.machine.Machine;
import dev.ordeal.environments.simulated.machine.MachineDisk;
import dev.ordeal.harness.target.MessageProgram.ProtocolException;
import dev.ordeal.nemesis.Evidence.Effect;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** One node: its program, its data, and whether it is ready for clients. */
final class StdioMachine implements Machine {
  /** Long enough for any program to start, and shorter than the time that clusters have for it. */
  private static final long SILENCE_NANOS = 20_000_000_000L;

  private static final String SILENT =
      "wrote nothing to stdout: it must read stdin, and flush stdout after each line";

  private final String name;
  private final MessageWorld world;
  private final MessageNetwork network;
  private final NodeProgram program;
  private final Path data;
  private final Caller harness;
  private final List<Map<String, Object>> preparations;

  /** Messages that must wait until a new process has received all its preparations. */
  private final List<Runnable> early = new ArrayList<>();

  private int starts;
  private int prepared;
  private long inputs;
  private boolean wrote;
  private boolean initialized;
  private boolean ready;
  private boolean paused;
  private boolean halted;
  private String lastWords = "none";

  /**
   * Creates a node that does not run yet.
   *
   * @param data the working directory of its processes
   * @param harness the client that sends the preparations
   * @param preparations the requests that a new process must answer before any operation: {@code
   *     init}, and those of the workload
   */
  StdioMachine(
      String name,
      MessageWorld world,
      MessageNetwork network,
      NodeProgram program,
      Path data,
      Caller harness,
      List<Map<String, Object>> preparations) {
    this.name = name;
    this.world = world;
    this.network = network;
    this.program = program;
    this.data = data;
    this.harness = harness;
    this.preparations = preparations;
    network.addNode(name, this::receive);
  }

  private boolean receive(Message message, long id) {
    if (!program.lives()) {
      return false;
    }
    boolean prepares = message.src().equals(harness.name());
    if (!prepares && prepared < preparations.size()) {
      early.add(() -> passOn(message, id));
      return true;
    }
    passOn(message, id);
    if (prepares && ++prepared == preparations.size()) {
      List<Runnable> waiting = List.copyOf(early);
      early.clear();
      waiting.forEach(Runnable::run);
    }
    return true;
  }

  private void passOn(Message message, long id) {
    inputs++;
    String line = message.line(id);
    world.step(name + " received " + line);
    program.write(line);
  }

  @Override
  public void start() {
    if (program.lives()) {
      return;
    }
    int number = ++starts;
    prepared = 0;
    early.clear();
    wrote = false;
    initialized = false;
    ready = false;
    halted = false;
    paused = false;
    try {
      program.start(
          new NodeProgram.Listener() {
            @Override
            public void wrote(String line) {
              if (number == starts) {
                StdioMachine.this.wrote(line);
              }
            }

            @Override
            public void ended(String how) {
              if (number == starts) {
                StdioMachine.this.ended(how);
              }
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start node " + name + ": " + e.getMessage(), e);
    }
    prepare(number, 0);
    if (number == 1) { // Later ones may be slow because of faults.
      world.after(SILENCE_NANOS, this::checkSilence);
    }
  }

  private void checkSilence() {
    if (starts == 1 && runs() && !wrote) {
      world.violated(Rule.STDOUT, name + " " + SILENT);
    }
  }

  private void prepare(int number, int next) {
    if (next == preparations.size()) {
      ready = true;
      return;
    }
    Map<String, Object> request = preparations.get(next);
    harness.call(
        name,
        request,
        reply -> {
          if (number != starts) {
            return;
          }
          String right = request.get("type") + "_ok";
          if (right.equals(reply.body().get("type"))) {
            initialized = true;
            prepare(number, next + 1);
          } else {
            world.violated(
                Rule.REPLY,
                "%s answered %s with %s instead of the type %s"
                    .formatted(
                        name,
                        request.get("type"),
                        Message.quoted(Message.json(reply.body())),
                        right));
          }
        });
  }

  private void wrote(String line) {
    wrote = true;
    world.step(name + " wrote " + line);
    try {
      network.sendFrom(name, Message.parse(line));
    } catch (ProtocolException e) {
      world.violated(Rule.STDOUT, name + " " + e.getMessage());
    }
  }

  private void ended(String how) {
    halted = true;
    ready = false;
    lastWords = how;
    world.step(name + " ended");
    world.violated(Rule.RUNNING, name + " ended by itself with " + how);
  }

  /** Returns why the node cannot serve; empty if it can. */
  Optional<String> unready() {
    if (ready && runs()) {
      return Optional.empty();
    }
    if (!program.lives()) {
      return Optional.of(halted ? "ended by itself with " + lastWords : "not running");
    }
    if (paused) {
      return Optional.of("paused");
    }
    return Optional.of(wrote ? "has not answered init, but wrote to stdout" : SILENT);
  }

  CompletionStage<Effect> stopProgram() {
    paused = true;
    world.note("pause", name, 0);
    return program.pause();
  }

  CompletionStage<Effect> continueProgram() {
    paused = false;
    world.note("resume", name, 0);
    return program.resume();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public int starts() {
    return starts;
  }

  @Override
  public boolean lives() {
    return program.lives();
  }

  @Override
  public boolean runs() {
    return program.lives() && !paused;
  }

  @Override
  public boolean hasHalted() {
    return halted;
  }

  @Override
  public String lastWords() {
    return lastWords;
  }

  @Override
  public boolean isListening() {
    return runs() && initialized;
  }

  @Override
  public boolean isReady() {
    return runs() && ready;
  }

  @Override
  public String kill(String why) {
    world.note("kill", name, 0);
    lastWords = why;
    ready = false;
    program.kill();
    return "its files stay as they are";
  }

  @Override
  public int erase() {
    try {
      return WorkDirectory.eraseData(data);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the data of " + name, e);
    }
  }

  @Override
  public long steps() {
    return inputs;
  }

  @Override
  public long nanoTime() {
    return world.now();
  }

  @Override
  public MachineDisk faultyDisk() {
    throw unsupported("disk");
  }

  @Override
  public String powerOff() {
    throw unsupported("power supply");
  }

  /** Only a simulation calls this and {@link #resume}, and there both end at once. */
  @Override
  public void pause() {
    stopProgram();
  }

  @Override
  public void resume() {
    continueProgram();
  }

  @Override
  public int inputsWaiting() {
    return 0;
  }

  @Override
  public void jumpClock(long nanos) {
    throw unsupported("clock");
  }

  @Override
  public void skewClock(long perMillion) {
    throw unsupported("clock");
  }

  private static UnsupportedOperationException unsupported(String part) {
    return new UnsupportedOperationException("nodes on stdin and stdout have no " + part);
  }
}
