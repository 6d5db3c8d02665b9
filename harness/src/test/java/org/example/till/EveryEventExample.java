package org.example.till;

import static dev.ordeal.harness.target.Server.program;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** A simulation test whose nodes cause every kind of event once a second. Another test runs it. */
public class EveryEventExample {
  @SimulationTest
  void runs(World world) throws InterruptedException {
    Service db = world.start("db", program(Ledger.class, "0.0.0.0", "7000").port(7000));
    Service queue = world.start("queue", program(Ledger.class, "0.0.0.0", "7000").port(7000));
    Service shop = world.start("shop", 2, program(Shop.class, db.address(), queue.address()));
    world.faults("kill,power,pause,cut,reset,delay,slow-disk", shop);
    Thread.sleep(120_000);
    world.heal();
  }

  /** Changes a file, and calls the servers that its arguments name. */
  public static final class Shop {
    private Shop() {}

    public static void main(String[] servers) throws IOException, InterruptedException {
      while (true) {
        Path draft = Path.of("order.tmp");
        try (FileChannel file = FileChannel.open(draft, CREATE, WRITE)) {
          file.write(ByteBuffer.allocate(2));
          file.truncate(1);
          file.force(true);
        }
        Files.delete(Files.move(draft, Path.of("order"), ATOMIC_MOVE));
        try {
          for (String server : servers) {
            Lines.ask(server, "list");
          }
          System.out.println("order: sent for payment");
        } catch (IOException e) {
          System.out.println("no answer: " + e);
        }
        Thread.sleep(1000);
      }
    }
  }
}
