package org.example.containers;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ordeal.harness.junit.SimulationTest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import net.example.SharedServer;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.lifecycle.Startable;

/** The ways to make a singleton container. Another test runs these. */
public class SingletonExamples {
  static final class Sleeper extends GenericContainer<Sleeper> {
    Sleeper() {
      super("debian:bookworm-slim");
      withCommand("sleep", "999");
    }

    static Sleeper started() {
      Sleeper sleeper = new Sleeper();
      sleeper.start();
      return sleeper;
    }
  }

  static final class OfFactory {
    static final Sleeper SHARED = Sleeper.started();
  }

  static final class OfAnother {
    static final boolean RUNS = OfFactory.SHARED.isRunning();
  }

  static final class OfSupplier implements Supplier<Sleeper> {
    static final Sleeper SHARED = Optional.<Sleeper>empty().orElseGet(new OfSupplier());

    @Override
    public Sleeper get() {
      return Sleeper.started();
    }
  }

  static final class Reflected {
    static final Sleeper SHARED = new Sleeper();

    static {
      List.of(SHARED).forEach(Startable::start);
    }
  }

  static final class Loaded {
    static {
      System.setProperty("loaded", "" + Sleeper.started().isRunning());
    }
  }

  enum OfEnum {
    INSTANCE;
    final boolean runs = Sleeper.started().isRunning();
  }

  interface OfInterface {
    Sleeper SHARED = Sleeper.started();
    boolean RUNS = SHARED.isRunning();
    long ID_LENGTH = SHARED.getContainerId().length();
  }

  static final class Heir implements OfInterface {}

  @SimulationTest(seeds = 3)
  void start_however_they_are_made() throws Exception {
    assertTrue(OfAnother.RUNS);
    assertTrue(OfSupplier.SHARED.isRunning());
    assertTrue(((Sleeper) Reflected.class.getDeclaredField("SHARED").get(null)).isRunning());
    Class.forName(Loaded.class.getName());
    assertTrue(Boolean.getBoolean("loaded"));
    assertTrue(OfEnum.valueOf("INSTANCE").runs);
    assertTrue(Heir.RUNS && Heir.ID_LENGTH == 64 && OfInterface.SHARED.isRunning());
    assertTrue(SharedServer.CONTAINER.isRunning());
  }

  @SimulationTest
  void lacks_its_image() {
    new GenericContainer<>(
            new ImageFromDockerfile()
                .withFileFromString("Dockerfile", "FROM scratch\nCOPY absent /"))
        .start();
  }
}
