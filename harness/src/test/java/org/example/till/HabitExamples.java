package org.example.till;

import static dev.ordeal.harness.target.Server.program;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.World;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulation tests with JUnit's other features. Another test runs them, with Mockito. */
public class HabitExamples {
  private static String greeting;
  @TempDir private Path folder;

  @BeforeAll
  static void greet() {
    greeting = "hello";
  }

  @ParameterizedTest(name = "nodes {0}")
  @ValueSource(ints = {1, 2})
  @SimulationTest(seeds = 2)
  void takes_arguments(int nodes, World world) throws Exception {
    assertEquals("hello", Files.readString(Files.writeString(folder.resolve("a"), greeting)));
    assertEquals(
        1,
        world
            .start("ledger", nodes, program(Ledger.class, "0.0.0.0", "7000").port(7000))
            .nodes()
            .size());
  }

  @SimulationTest(seeds = 2)
  void mocks(World world) throws Exception {
    assertEquals(0, mock(List.class).size());
    mock(AtomicLong.class);
    mock(Mailer.class);
    new Mailer().send();
  }

  @SimulationTest(seeds = 1)
  void sees_the_jackson_of_its_project(World world) throws ReflectiveOperationException {
    Class<?> version = Class.forName("com.fasterxml.jackson.databind.cfg.PackageVersion");
    assertEquals("2.9.10", version.getField("VERSION").get(null).toString());
  }

  @ParameterizedTest(name = "{0} of a final class")
  @ValueSource(strings = {"mock", "mockStatic"})
  @SimulationTest(seeds = 1)
  void mocks_what_needs_an_agent(String way, World world) throws Exception {
    Class.forName("org.mockito.Mockito").getMethod(way, Class.class).invoke(null, UUID.class);
  }

  public static class Mailer {
    public final void send() {}
  }

  private static <T> T mock(Class<T> type) throws ReflectiveOperationException {
    return type.cast(
        Class.forName("org.mockito.Mockito").getMethod("mock", Class.class).invoke(null, type));
  }

  @SimulationTest(seeds = 1)
  void calls_a_final_method_of_a_mock(World world) throws Exception {
    mock(Mailer.class).send();
  }
}
