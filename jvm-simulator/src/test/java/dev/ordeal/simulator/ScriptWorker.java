package dev.ordeal.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A JVM that plays the {@link Script}s of all test classes, since its start costs more than most of
 * them.
 */
final class ScriptWorker {
  private static final String END = "-- the script has ended";
  private static Optional<ScriptWorker> present = Optional.empty();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> present.ifPresent(ScriptWorker::close)));
  }

  private final Path folder = Files.createTempDirectory("ordeal-simulator-");
  private final Process process;

  private ScriptWorker() throws IOException {
    process =
        SimulatorTester.jvm()
            .start(
                List.of("-Djava.io.tmpdir=" + folder),
                ScriptWorker.class,
                List.of(),
                streams -> streams.redirectErrorStream(true));
  }

  /** Returns the lines that the script printed. */
  static synchronized List<String> play(String... script) throws IOException {
    if (present.filter(worker -> worker.process.isAlive()).isEmpty()) {
      present.ifPresent(ScriptWorker::close);
      present = Optional.empty();
      present = Optional.of(new ScriptWorker());
    }
    Process process = present.orElseThrow().process;
    DataOutputStream out = new DataOutputStream(process.getOutputStream());
    out.writeUTF(String.join("\0", script));
    out.flush();
    BufferedReader in = process.inputReader(UTF_8);
    List<String> lines = new ArrayList<>();
    for (String line = in.readLine(); !END.equals(line); line = in.readLine()) {
      assertThat(line).as("the JVM ended after %s", lines).isNotNull();
      lines.add(line);
    }
    return lines;
  }

  private void close() {
    process.destroyForcibly().onExit().join();
    try {
      SimulatorTester.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static void main(String[] arguments) throws IOException {
    DataInputStream in = new DataInputStream(System.in);
    while (true) {
      Script.main(in.readUTF().split("\0", -1));
      System.out.println(END);
    }
  }
}
