package dev.ordeal.nemesis;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Kills, shuts down, pauses, wipes or removes some nodes.
 *
 * @param kind what happens to the process
 * @param selectors the choices of victims, each equally likely
 */
public record ProcessFault(Kind kind, List<NodeSelector> selectors) implements Fault {

  /** The default choices of victims for faults of single nodes. */
  static final List<NodeSelector> CHOICES =
      List.of(NodeSelector.ONE, NodeSelector.MINORITY, NodeSelector.LEADER, NodeSelector.ALL);

  /** The default choices of victims for faults that only a few nodes can have at a time. */
  static final List<NodeSelector> SINGLE = List.of(NodeSelector.ONE, NodeSelector.LEADER);

  /** What is done to a process. */
  public enum Kind {
    /** SIGKILL; healed by starting it again on its data. */
    KILL(Capability.KILL, "kill -9, then restart with the data kept"),
    /** SIGTERM; healed by starting it again on its data. */
    SHUTDOWN(Capability.SHUTDOWN, "let processes end in order (SIGTERM), then restart"),
    /** SIGSTOP; healed by SIGCONT. */
    PAUSE(Capability.PAUSE, "stop processes (SIGSTOP) and let them continue"),
    /** The machine loses its power; healed by turning it on again. */
    POWER(Capability.POWER, "cut the power, so that what was not fsynced is gone, then boot"),
    /** The cluster goes on without the node, which keeps running; healed by letting it join. */
    LEAVE(Capability.LEAVE, "remove nodes from the members of the cluster, then let them join"),
    /** SIGKILL and all data deleted; healed by starting it with nothing. */
    WIPE(Capability.WIPE, "kill -9, delete the data, then restart empty"),
    /** The process runs on, but loses its connections. */
    RESET(Capability.RESET, "breaks all connections of nodes");

    private final Capability capability;
    private final String description;

    Kind(Capability capability, String description) {
      this.capability = capability;
      this.description = description;
    }

    /** Returns the word used on the command line and in histories. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Copies the list, which must not be empty. */
  public ProcessFault {
    selectors = List.copyOf(selectors);
    if (selectors.isEmpty()) {
      throw new IllegalArgumentException(kind.word() + " needs at least one choice of nodes");
    }
  }

  @Override
  public String family() {
    return kind.word();
  }

  @Override
  public String description() {
    return kind.description
        + ": "
        + selectors.stream().map(NodeSelector::word).collect(Collectors.joining(", "))
        + (kind == Kind.PAUSE && selectors.size() > 1
            ? "; only by name: " + ThreadPause.VARIANT
            : "");
  }

  @Override
  public Set<Capability> needs() {
    return NodeSelector.needs(kind.capability, selectors);
  }

  /**
   * Returns whether it is part of {@code all}. A node that lost its data may vote again, so no
   * majority protects against a wipe. The others must be asked for by name, because not every
   * environment or system has them.
   */
  @Override
  public boolean isTolerable() {
    return kind == Kind.KILL || kind == Kind.PAUSE;
  }

  @Override
  public Fault only(String variant) {
    if (kind == Kind.PAUSE) {
      return variant.equals(ThreadPause.VARIANT)
          ? new ThreadPause(this)
          : new ProcessFault(
              kind, List.of(NodeSelector.find(family(), variant, ThreadPause.VARIANT)));
    }
    return new ProcessFault(kind, List.of(NodeSelector.find(family(), variant)));
  }

  @Override
  public FaultInjection choose(FaultContext context, RandomGenerator random) {
    NodeSelector selector = selectors.get(random.nextInt(selectors.size()));
    List<String> nodes = selector.select(context, random);
    return new OnProcesses(kind, selector.word(context) + ": " + String.join(" ", nodes), nodes);
  }

  @Override
  public FaultInjection repeat(String what, Map<String, Object> json) {
    InjectionDetails details = new InjectionDetails(family(), json);
    return kind == Kind.PAUSE && details.isOfKind(ThreadPause.VARIANT)
        ? ThreadPause.repeat(details)
        : new OnProcesses(kind, what, details.nodes());
  }

  private record OnProcesses(Kind kind, String what, List<String> nodes) implements NodeInjection {
    @Override
    public String family() {
      return kind.word();
    }

    @Override
    public Map<String, Object> details() {
      Map<String, Object> details = new LinkedHashMap<>();
      details.put("nodes", nodes);
      return details;
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      Set<String> victims = new LinkedHashSet<>(nodes);
      return switch (kind) {
        case KILL -> cluster.kill(victims);
        case SHUTDOWN -> cluster.shutDown(victims);
        case PAUSE -> cluster.pause(victims);
        case POWER -> cluster.powerOff(victims);
        case LEAVE -> cluster.leave(victims);
        case WIPE -> cluster.wipe(victims);
        case RESET -> cluster.reset(victims);
      };
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      Set<String> victims = new LinkedHashSet<>(nodes);
      return switch (kind) {
        case KILL, SHUTDOWN, POWER, WIPE -> cluster.start(victims);
        case PAUSE -> cluster.resume(victims);
        case LEAVE -> cluster.join(victims);
        case RESET ->
            CompletableFuture.completedFuture(
                Evidence.same(victims, Evidence.Status.INSTALLED, "nothing to heal"));
      };
    }
  }
}
