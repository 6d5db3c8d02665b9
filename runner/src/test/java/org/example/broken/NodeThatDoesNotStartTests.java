package org.example.broken;

import static dev.ordeal.harness.Environments.sim;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The message describes a simulated node that does not become ready, and blames nobody. */
@Tag("processes")
class NodeThatDoesNotStartTests {
  private static final int PORT = 7000;

  @TempDir private Path store;

  /** Ends with the exception that its argument names, or listens. */
  static final class Node {
    private Node() {}

    public static void main(String[] arguments) throws IOException {
      if (arguments[0].equals("program")) {
        throw new IllegalStateException("no configuration", new IOException("no such file"));
      }
      try (ServerSocket server = new ServerSocket(PORT)) {
        server.accept().close();
      }
    }
  }

  /** Its client lacks a class. */
  record Broken(String culprit) implements Target {
    @Override
    public String name() {
      return "broken";
    }

    @Override
    public String description() {
      return "never becomes ready";
    }

    @Override
    public List<Port> ports() {
      return List.of(new Port("client", PORT, Port.Role.CLIENT));
    }

    @Override
    public Duration startLimit() {
      return Duration.ofSeconds(1);
    }

    @Override
    public Launch launch(NodeView view) {
      ClassPath classes = ClassPath.of().withClassesOf(Node.class);
      return Launch.of(
          JavaProgram.of(classes, Node.class.getName()).arguments(culprit).command(view));
    }

    @Override
    public CompletionStage<Boolean> ready(ClientView view) {
      return Probe.ask(() -> {
        throw new NoClassDefFoundError("org/example/Driver");
      });
    }

    @Override
    public Client client(int process, ClientView view) {
      throw new AssertionError("no trial begins");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "program | n1 has ended; its last exception:"
            + " java.lang.IllegalStateException: no configuration, caused by java.io.IOException",
        "client | org/example/Driver). n1 listens; the classes of the client cannot be loaded"
      })
  void the_message_has_the_symptoms(String culprit, String words) {
    Trial trial =
        Trial.named(culprit).target(new Broken(culprit)).on(sim()).nodes(1).nemesis("none");

    assertThatThrownBy(trial.store(store)::run)
        .hasMessageContainingAll(words, "on(local())")
        .hasMessageNotContaining("at fault");
  }
}
