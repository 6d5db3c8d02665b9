package dev.ordeal.simulator.tcp;

import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.Simulation;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/** Two simulated hosts. */
public final class SimulatedNetwork implements Network {
  private static final long SECOND = 1_000_000_000L;

  private final Host client;
  private final Host server;

  private SimulatedNetwork(Simulation simulation, Consumer<Host> prepare) throws IOException {
    client = simulation.addHost("client", Files.createTempDirectory("client"));
    server = simulation.addHost("server", Files.createTempDirectory("server"));
    for (Host host : List.of(client, server)) {
      host.disk().neverLosesPower();
      prepare.accept(host);
      host.start(System.out);
    }
  }

  /** Runs all cases in several worlds. A line has the world, the outcome and the virtual time. */
  public static void main(String[] arguments) throws IOException {
    runAll("usual", host -> {});
    runAll("small window", host -> host.network().setWindow(8192));
    runAll("no back-off", host -> host.network().setBackOff(false));
  }

  private static void runAll(String world, Consumer<Host> prepare) throws IOException {
    for (Cases.Case each : Cases.ALL) {
      for (SocketKind kind : SocketKind.values()) {
        try (Simulation simulation = Simulation.begin(kind.name().length())) {
          SimulatedNetwork network = new SimulatedNetwork(simulation, prepare);
          network.client.run(
              "case",
              () -> {
                String line = Cases.outcome(() -> new Cases(network, kind, 7000).run(each));
                System.out.println(world + "|" + line + "|" + simulation.now() / SECOND);
              });
          simulation.run(1_000 * SECOND);
        }
      }
    }
  }

  @Override
  public InetAddress server() {
    return server.address();
  }

  @Override
  public <T> T atServer(Callable<T> open) throws Exception {
    FutureTask<T> task = new FutureTask<>(open);
    server.run("open", task);
    return task.get();
  }

  @Override
  public void drop(boolean toServer, boolean toClient) {
    client.network().setCut(server.network(), toServer);
    server.network().setCut(client.network(), toClient);
  }

  @Override
  public void reboot(Connection peer, Connection accepted) {
    server.network().powerOff();
    server.network().powerOn();
  }
}
