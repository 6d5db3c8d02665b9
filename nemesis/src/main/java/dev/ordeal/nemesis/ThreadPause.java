package dev.ordeal.nemesis;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/** The variant of a pause that stops a single thread, while the others of its node go on. */
record ThreadPause(ProcessFault whole) implements Fault {
  static final String VARIANT = "thread";
  private static final String CALL = "call";

  /** About as many reads and writes as a request causes on its way through a server's threads. */
  private static final int CALLS_MAX = 16;

  @Override
  public String family() {
    return whole.family();
  }

  @Override
  public String description() {
    return "stop one working thread of a simulated Linux program and let it continue";
  }

  @Override
  public Set<Capability> needs() {
    return Set.of(Capability.PAUSE_THREAD);
  }

  @Override
  public FaultInjection choose(FaultContext context, RandomGenerator random) {
    NodeSelector selector = ProcessFault.SINGLE.get(random.nextInt(ProcessFault.SINGLE.size()));
    return new OnThreads(selector.select(context, random), 1 + random.nextInt(CALLS_MAX));
  }

  @Override
  public FaultInjection repeat(String what, Map<String, Object> details) {
    return whole.repeat(what, details);
  }

  static FaultInjection repeat(InjectionDetails details) {
    return new OnThreads(details.nodes(), details.positive(CALL));
  }

  private record OnThreads(List<String> nodes, int call) implements NodeInjection {
    @Override
    public String family() {
      return ProcessFault.Kind.PAUSE.word();
    }

    @Override
    public String what() {
      return VARIANT + ": " + String.join(" ", nodes);
    }

    @Override
    public Map<String, Object> details() {
      Map<String, Object> details = new LinkedHashMap<>();
      details.put("kind", VARIANT);
      details.put("nodes", nodes);
      details.put(CALL, (long) call);
      return details;
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      return cluster.pauseThread(call, new LinkedHashSet<>(nodes));
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return cluster.resumeThread(new LinkedHashSet<>(nodes));
    }
  }
}
