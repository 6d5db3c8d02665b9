package dev.ordeal.runner;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.simulator.Simulation;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A Java program that starts quickly. Its reads are wrong, no two of its runs in a JVM are alike,
 * and it prints past {@code System.out}, as native code and some logging back ends do.
 */
public final class NoisyTarget implements Target {
  static final String NOISE = "Ran{ half a line";

  private static int launches;

  /** Wakes up at the interval that it is given. */
  public static final class Node {
    private Node() {}

    public static void main(String[] arguments) throws InterruptedException {
      while (true) {
        Thread.sleep(Long.parseLong(arguments[0]));
      }
    }
  }

  static void requireJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  static TrialPlan plan(Path store, Duration timeLimit) {
    return Trial.named("noisy")
        .target(new NoisyTarget())
        .on(new SimEnvironment())
        .nodes(1)
        .nemesis("none")
        .timeLimit(timeLimit)
        .rate(10)
        .seed(1)
        .store(store)
        .plan();
  }

  @Override
  public String name() {
    return "noisy";
  }

  @Override
  public String description() {
    return "reads what nobody wrote";
  }

  @Override
  public List<Port> ports() {
    return List.of();
  }

  @Override
  public Launch launch(NodeView view) {
    if (Simulation.isAvailable()) {
      new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8)
          .print(NOISE);
    }
    String classes = System.getProperty("java.class.path");
    String interval = Integer.toString(100 + launches++);
    return Launch.of(List.of("java", "-cp", classes, Node.class.getName(), interval));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public Client client(int process, ClientView view) {
    return new Client() {
      @Override
      public CompletionStage<Completion> invoke(Operation operation) {
        Object value = operation.f().equals("read") ? -1L : operation.value();
        return CompletableFuture.completedFuture(Completion.ok(value));
      }

      @Override
      public void close() {}
    };
  }
}
