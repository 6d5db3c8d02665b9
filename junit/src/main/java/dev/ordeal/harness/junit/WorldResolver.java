package dev.ordeal.harness.junit;

import dev.ordeal.harness.world.World;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives the world to all methods and constructors of a test inside the simulation. JUnit finds it
 * by itself there, since an extension of the test's method would come too late for {@code
 * BeforeAll}.
 */
public final class WorldResolver implements ParameterResolver {
  /** Called by JUnit. */
  public WorldResolver() {}

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return SimulationExtension.world().isPresent()
        && parameter.getParameter().getType() == World.class;
  }

  @Override
  public World resolveParameter(ParameterContext parameter, ExtensionContext test) {
    return SimulationExtension.world().orElseThrow();
  }
}
