package dev.ordeal.harness.junit;

import com.github.dockerjava.api.command.CreateContainerCmd;
import dev.ordeal.junit.docker.EngineRequest;
import dev.ordeal.junit.world.EngineConnection;
import org.testcontainers.core.CreateContainerCmdModifier;

/**
 * Labels a simulated container with the line that constructed it, since an extension starts it
 * later. Testcontainers creates one of these in each container's constructor.
 */
public final class ContainerOrigin implements CreateContainerCmdModifier {
  private final Throwable construction = new Throwable();

  /** Called by Testcontainers. */
  public ContainerOrigin() {}

  @Override
  public CreateContainerCmd modify(CreateContainerCmd command) {
    if (SimulatedDocker.isInside()) {
      command
          .getLabels()
          .put(
              EngineRequest.ORIGIN,
              String.join("\n", EngineConnection.ownFrames(construction.getStackTrace())));
    }
    return command;
  }
}
