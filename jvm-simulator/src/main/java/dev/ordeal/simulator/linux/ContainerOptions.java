package dev.ordeal.simulator.linux;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a container that no image can have.
 *
 * @param groups additional groups of the container's user, as names or numbers
 * @param terminal whether the standard streams of its program are a terminal
 * @param openInput whether reading the standard input waits for ever
 */
public record ContainerOptions(
    List<String> groups,
    Map<Ulimit, Ulimit.Limit> limits,
    Optional<String> domainName,
    boolean terminal,
    boolean openInput) {
  public static final ContainerOptions NONE =
      new ContainerOptions(List.of(), Map.of(), Optional.empty(), false, false);
}
