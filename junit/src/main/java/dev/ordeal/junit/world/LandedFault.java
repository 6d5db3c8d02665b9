package dev.ordeal.junit.world;

import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.Scheduled;
import dev.ordeal.runner.walker.ScheduledFaults;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** A fault that was injected, at a time of the simulation's loop. */
record LandedFault(Scheduled line, long atNanos) {
  /** TCP hides these. */
  private static final Set<Capability> OF_DATAGRAMS =
      EnumSet.of(Capability.DUPLICATE, Capability.REORDER);

  private static final Set<Capability> OF_LINKS =
      EnumSet.of(
          Capability.PARTITION,
          Capability.DELAY,
          Capability.LOSS,
          Capability.DUPLICATE,
          Capability.REORDER);

  /** A client notices a fault only at its next call or at its time-out, which is often a minute. */
  private static final long AFTERMATH_NANOS = 90_000_000_000L;

  /** Returns whether a client may still run into it at this time. */
  boolean isFeltAt(long nanos) {
    return nanos - atNanos - AFTERMATH_NANOS <= line.nanos().orElse(0);
  }

  /** A fault of the network spares the links to the test, so it needs traffic between nodes. */
  boolean couldReachAnything(TestBed bed) {
    WalkStep fault = line.action();
    if (needsOnly(OF_DATAGRAMS) && !bed.hasDatagrams()) {
      return false;
    }
    boolean isOfLinks =
        (fault instanceof WalkStep.Out out && out.way() == WalkStep.Way.CUT)
            || (fault instanceof WalkStep.Slow slow && slow.part() == WalkStep.Part.LINKS)
            || needsOnly(OF_LINKS);
    List<String> victims = ScheduledFaults.victims(fault);
    return !isOfLinks
        || (victims.isEmpty() ? bed.nodes() : victims)
            .stream().anyMatch(node -> bed.hasTrafficAfter(atNanos, node));
  }

  private boolean needsOnly(Set<Capability> some) {
    return line.action() instanceof WalkStep.Inject any
        && !any.family().needs().isEmpty()
        && some.containsAll(any.family().needs());
  }
}
