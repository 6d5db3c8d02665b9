package dev.ordeal.environments.observed;

import dev.ordeal.nemesis.FaultInjection;
import java.util.List;
import java.util.Map;

/** Observes the effect of one injection, by what the nodes themselves see. */
interface Observer {

  /** Remembers the state of the nodes before the injection, which an earlier fault may affect. */
  void before();

  /** Returns the effect on each node while the fault is in force. */
  Map<String, Effect> during();

  /** Returns the effect that is left on each node after the heal. */
  Map<String, Effect> after();

  /** Returns whether nodes that are not its victims see it too, at the other end of a link. */
  default boolean reachesOthers() {
    return false;
  }

  /** Returns the observer for an injection. */
  static Observer of(FaultInjection injection, Nodes nodes, ClientLoad load) {
    Map<String, Object> details = injection.details();
    List<?> victims = (List<?>) details.get("nodes");
    return switch (injection.family()) {
      case "partition" -> new CutObserver(nodes, (Map<?, ?>) details.get("deaf"));
      case "delay", "loss", "corrupt" -> new ImpairmentObserver(nodes, injection.family(), details);
      case "disk" -> new DiskObserver(nodes, victims, (String) details.get("kind"));
      case "clock" ->
          new ClockObserver(nodes, victims, ((Number) details.get("nanos")).longValue());
      default -> new ProcessObserver(nodes, victims, injection, load);
    };
  }
}
