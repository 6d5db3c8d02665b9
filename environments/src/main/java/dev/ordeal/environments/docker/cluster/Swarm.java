package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.LocalNodeState;
import com.github.dockerjava.api.model.PeerNode;
import com.github.dockerjava.api.model.SwarmInfo;
import dev.ordeal.environments.EnvironmentException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that engines belong to one swarm, whose networks connect containers on different machines.
 * Nothing else of a swarm is used: its services would restart what a fault has killed.
 */
public final class Swarm {
  private Swarm() {}

  /**
   * Checks the engines.
   *
   * @throws EnvironmentException with one line that names the first wrong one
   */
  public static void check(List<Engine> engines) throws EnvironmentException {
    Map<String, Engine> byId = new HashMap<>();
    String manager = null;
    for (Engine engine : engines) {
      SwarmInfo swarm = swarm(engine);
      Engine same = byId.put(swarm.getNodeID(), engine);
      if (same != null) {
        throw new EnvironmentException(
            "%s and %s are the same engine".formatted(same.name(), engine.name()));
      }
      if (manager == null) {
        if (!Boolean.TRUE.equals(swarm.getControlAvailable())) {
          throw new EnvironmentException(
              engine.named("the first engine must be a manager of the swarm: name another first"));
        }
        manager = swarm.getNodeID();
      } else if (!isManagedBy(manager, swarm)) {
        throw new EnvironmentException(
            engine.named("belongs to another swarm than " + engines.get(0).name()));
      }
    }
  }

  private static SwarmInfo swarm(Engine engine) throws EnvironmentException {
    try {
      SwarmInfo swarm = engine.client().infoCmd().exec().getSwarm();
      if (swarm != null && swarm.getLocalNodeState() == LocalNodeState.ACTIVE) {
        return swarm;
      }
    } catch (DockerException e) {
      throw new EnvironmentException(engine.named(EngineError.of(e)), e);
    }
    throw new EnvironmentException(
        engine.named(
            "is not part of a swarm, which connects containers on several machines: run 'docker swarm init' on the first, and 'docker swarm join' on the others"));
  }

  private static boolean isManagedBy(String manager, SwarmInfo swarm) {
    List<PeerNode> managers = swarm.getRemoteManagers();
    return managers != null && managers.stream().anyMatch(each -> manager.equals(each.getNodeID()));
  }
}
