package dev.ordeal.harness.runner;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.simulator.SimulatorJvm;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Another JVM, which can simulate Java programs. It does one task after another, until it is closed
 * or this JVM ends.
 */
final class SimulatorWorker implements AutoCloseable {
  /** Something to do there. Its class has a constructor without parameters. */
  interface Task {
    /** Does it, and returns the answer. */
    String run(String request) throws IOException, ReflectiveOperationException;
  }

  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** Begins the lines with answers; libraries may print others. */
  private static final String ANSWER = "answer ";

  private static final int FAILED = 255;

  private final Process process;
  private final Writer requests;

  /** Answers as they arrive; an empty one when the JVM has ended. */
  private final BlockingQueue<Optional<String>> answers = new LinkedBlockingQueue<>();

  private int calls;

  private SimulatorWorker(Process process) {
    this.process = process;
    this.requests = process.outputWriter(StandardCharsets.UTF_8);
    Thread reader = new Thread(this::read, "ordeal-simulator-answers");
    reader.setDaemon(true);
    reader.start();
  }

  /**
   * Starts the JVM.
   *
   * @param output receives what it prints
   * @throws IllegalStateException if there is no JDK for it; the message says how to get it
   */
  static SimulatorWorker start(Redirect output) throws IOException {
    List<String> options = new ArrayList<>(SimulatorJvm.inheritedOptions());
    // Warnings and crashes, too, belong there.
    options.add("-XX:+DisplayVMOutputToStderr");
    return new SimulatorWorker(
        SimulatorJvm.find()
            .start(
                options,
                SimulatorWorker.class,
                List.of(),
                streams -> streams.redirectError(output)));
  }

  private void read() {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(ANSWER)) {
          answers.add(Optional.of(line.substring(ANSWER.length())));
        }
      }
    } catch (IOException e) {
      // The JVM is gone.
    }
    answers.add(Optional.empty());
  }

  /**
   * Lets the JVM do a task and waits for the answer.
   *
   * @throws IOException if the JVM ends before
   * @throws InterruptedException if the calling thread is interrupted; the JVM is ended then
   */
  String call(Class<? extends Task> task, String request) throws IOException, InterruptedException {
    calls++;
    try {
      send(JSON.writeValueAsString(List.of(task.getName(), request)));
      Optional<String> answer = answers.take();
      if (answer.isPresent()) {
        return JSON.readValue(answer.get(), String.class);
      }
      throw new IOException(
          "the JVM that simulates the nodes ended with exit code " + process.waitFor());
    } catch (InterruptedException e) {
      close();
      throw e;
    }
  }

  private void send(String line) {
    try {
      requests.write(line + "\n");
      requests.flush();
    } catch (IOException e) {
      // The JVM is gone, and the answers end with that.
    }
  }

  /** Returns how many tasks it got. */
  int calls() {
    return calls;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Tells the JVM to end, as SIGTERM does. It cleans up first. */
  void interrupt() {
    process.destroy();
  }

  /** Ends the JVM and waits for that. */
  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }

  /** Runs in the other JVM: does tasks until no more can come. */
  public static void main(String[] arguments) {
    try {
      serve();
      // Threads of a client library must not keep this JVM alive.
      System.exit(0);
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      e.printStackTrace();
      System.exit(FAILED);
    }
  }

  private static void serve() throws IOException, ReflectiveOperationException {
    PrintStream out =
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    System.setOut(System.err);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] call = JSON.readValue(line, String[].class);
      out.println(ANSWER + JSON.writeValueAsString(create(Task.class, call[0]).run(call[1])));
    }
  }

  /** Creates an object of a class that this JVM was told by its name. */
  static <T> T create(Class<T> type, String name) throws ReflectiveOperationException {
    Constructor<? extends T> constructor =
        Class.forName(name).asSubclass(type).getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance();
  }
}
