package org.example.till;

import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.FaultInjection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/** A user's own fault. */
public final class Unplugging implements Fault {
  private record Injection(String what) implements FaultInjection {
    @Override
    public String family() {
      return "unplug";
    }

    @Override
    public Map<String, Object> details() {
      return Map.of("nodes", List.of(what));
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      return cluster.powerOff(Set.of(what));
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return cluster.start(Set.of(what));
    }
  }

  @Override
  public String family() {
    return "unplug";
  }

  @Override
  public String description() {
    return "Pulls the plug of the first node";
  }

  @Override
  public Set<Capability> needs() {
    return Set.of(Capability.POWER);
  }

  @Override
  public FaultInjection choose(FaultContext context, RandomGenerator random) {
    return new Injection(context.nodes().get(0));
  }

  @Override
  public FaultInjection repeat(String what, Map<String, Object> details) {
    return new Injection(what);
  }
}
