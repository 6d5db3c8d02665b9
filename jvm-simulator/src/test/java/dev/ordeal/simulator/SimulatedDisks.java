package dev.ordeal.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs each {@link DiskCase} on simulated disks, and prints the outcome of each seed. */
final class SimulatedDisks extends DiskUser {
  private static final int SEEDS = 16;

  private final Host host;
  private String ending = "blocked: ";

  private SimulatedDisks(Host host) {
    super(host.disk().directory());
    this.host = host;
  }

  public static void main(String[] arguments) throws IOException {
    Path root = Files.createTempDirectory("disks");
    for (DiskCase each : DiskCase.values()) {
      try (Simulation simulation = Simulation.begin(1)) {
        for (int i = 0; i <= SEEDS; i++) {
          Host host = simulation.addHost("n" + i, root.resolve(each + "-" + i));
          if (i > 0) {
            host.disk().actAsExt4();
          }
          String outcome = new SimulatedDisks(host).play(simulation, each);
          System.out.println(each + (i > 0 ? " ext4 " : " forced ") + outcome);
        }
      }
    }
  }

  private String play(Simulation simulation, DiskCase program) throws IOException {
    host.start(System.out);
    host.run(
        "main",
        () -> {
          try {
            program.run(this);
            ending = "";
          } catch (Exception e) {
            ending = e + ": ";
          }
        });
    simulation.run(simulation.now() + 100_000_000);
    // A restart must make nothing durable.
    host.kill();
    host.start(System.out);
    host.powerOff();
    return ending + outcome(folder);
  }

  @Override
  void fillDisk() {
    host.disk().trouble().setFull(true);
  }

  @Override
  void setFailing(boolean isFailing) {
    host.disk().trouble().setFailing(isFailing);
  }
}
