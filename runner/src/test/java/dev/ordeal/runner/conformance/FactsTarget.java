package dev.ordeal.runner.conformance;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TextConnection;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Nodes that print their {@link Facts} and then report ready. They serve no requests. */
public final class FactsTarget implements Target {
  /** Returns the arguments of {@code java}. */
  static List<String> arguments(String folder, boolean listens) {
    List<String> words = new ArrayList<>(JdkFacts.OPTIONS);
    URL classes = Facts.class.getProtectionDomain().getCodeSource().getLocation();
    words.addAll(
        List.of(
            "-Djava.io.tmpdir=" + folder,
            "-cp",
            Path.of(URI.create(classes.toString())).toString()));
    words.addAll(List.of(Facts.class.getName(), folder, "" + listens));
    return words;
  }

  @Override
  public String name() {
    return "facts";
  }

  @Override
  public String description() {
    return "prints what it sees";
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port("client", Facts.PORT, Port.Role.CLIENT));
  }

  @Override
  public Duration startLimit() {
    return Duration.ofMinutes(2);
  }

  @Override
  public Launch launch(NodeView view) {
    return Launch.of(
        Stream.concat(Stream.of("java"), arguments(view.dataDirectory(), true).stream()).toList());
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> {
      new TextConnection(view.address("client")).close();
      return true;
    });
  }

  @Override
  public Client client(int process, ClientView view) {
    return new Client() {
      @Override
      public CompletionStage<Completion> invoke(Operation operation) {
        return CompletableFuture.failedFuture(new IOException("it serves nobody"));
      }

      @Override
      public void close() {}
    };
  }
}
