package dev.ordeal.nemesis;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * A fault that hits one node of a given list, such as {@code kill:n1} or {@code kill:shop}.
 *
 * @param fault the variant {@code one} of its family
 * @param nodes the nodes from which the victim is drawn
 */
public record AimedFault(Fault fault, List<String> nodes) implements Fault {

  /** Copies the list. */
  public AimedFault {
    nodes = List.copyOf(nodes);
  }

  @Override
  public String family() {
    return fault.family();
  }

  @Override
  public String description() {
    return fault.description() + " of " + String.join(" ", nodes);
  }

  @Override
  public Set<Capability> needs() {
    return fault.needs();
  }

  @Override
  public boolean isTolerable() {
    return fault.isTolerable();
  }

  @Override
  public FaultInjection choose(FaultContext context, RandomGenerator random) {
    return fault.choose(
        new FaultContext(
            context.nodes(), context.leaders(), nodes, context.programs(), context.machines()),
        random);
  }

  @Override
  public FaultInjection repeat(String what, Map<String, Object> details) {
    return fault.repeat(what, details);
  }
}
