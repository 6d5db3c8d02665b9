package org.example.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.harness.junit.SimulationTest;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.containers.GenericContainer;

/** Parameterized tests in a class with a container, which another test runs. */
public class ArgumentExamples {
  private static final GenericContainer<?> SLEEPER =
      new GenericContainer<>("debian:bookworm-slim").withCommand("sleep", "999");

  static {
    System.out.println("The class is set up.");
    SLEEPER.start();
  }

  @ParameterizedTest(name = "code {0}")
  @ValueSource(ints = {0, 3})
  @ResourceLock("sleeper")
  @SimulationTest(seeds = 1)
  void exits(int code) throws Exception {
    assertEquals(0, SLEEPER.execInContainer("sh", "-c", "exit " + code).getExitCode());
  }

  static List<Integer> codes() {
    return List.of(0);
  }

  @ParameterizedTest
  @MethodSource("codes")
  @SimulationTest
  void asks_its_class(int code) {}

  @Nested
  @ParameterizedClass
  @ValueSource(ints = 1)
  class Repeated {
    @SimulationTest
    void is_in_a_template() {}
  }
}
