package dev.ordeal.target.hazelcast.node;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.cp.CPSubsystemManagementService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Makes a restarted member part of the CP subsystem again. Without persistence, which is not open
 * source, it comes back with no state and another identity, and Hazelcast leaves it to the operator
 * to promote it.
 */
public final class Promotion implements LifecycleListener, HazelcastInstanceAware {
  private static final int RETRY_MILLIS = 1_000;

  private HazelcastInstance member;

  @Override
  public void setHazelcastInstance(HazelcastInstance instance) {
    member = instance;
  }

  @Override
  public void stateChanged(LifecycleEvent event) {
    if (event.getState() == LifecycleEvent.LifecycleState.STARTED) {
      Thread thread = new Thread(this::promote, "promotion");
      thread.setDaemon(true);
      thread.start();
    }
  }

  /** Tries until it succeeds: the others must first have removed the member's last identity. */
  private void promote() {
    CPSubsystemManagementService management =
        member.getCPSubsystem().getCPSubsystemManagementService();
    try {
      while (!management.awaitUntilDiscoveryCompleted(1, TimeUnit.MINUTES)) {
        // The members that form the subsystem have not met yet.
      }
      while (management.getLocalCPMember() == null) {
        try {
          management.promoteToCPMember().toCompletableFuture().get();
        } catch (ExecutionException e) {
          Thread.sleep(RETRY_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
