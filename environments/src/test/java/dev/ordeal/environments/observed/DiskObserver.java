package dev.ordeal.environments.observed;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Observes disks by writing to them. */
final class DiskObserver implements Observer {
  private static final int FORCED = 5;
  private static final long SLOW_MICROS = 100_000;
  private static final int PATIENCE_SECONDS = 10;

  private final Nodes nodes;
  private final List<?> victims;

  /** {@code slow}, {@code full} or {@code eio}. */
  private final String kind;

  private final Set<String> ill = new HashSet<>();

  DiskObserver(Nodes nodes, List<?> victims, String kind) {
    this.nodes = nodes;
    this.victims = victims;
    this.kind = kind;
  }

  @Override
  public void before() {
    nodes
        .each(node -> nodes.ask(node, ObserverTarget.FILES, "TAKE"))
        .forEach((node, answer) -> {
          if (!answer.text().startsWith("ok")) {
            ill.add(node);
          }
        });
  }

  @Override
  public Map<String, Effect> during() {
    return await(node -> victims.contains(node));
  }

  @Override
  public Map<String, Effect> after() {
    return await(node -> false);
  }

  /** A busy machine has slow disks too, so a disk that should be well is tried again. */
  private Map<String, Effect> await(Predicate<String> isIll) {
    return nodes.each(node -> {
      if (ill.contains(node)) {
        return new Effect(Effect.Amount.UNKNOWN, "took no file before");
      }
      return isIll.test(node)
          ? look(node)
          : Nodes.last(PATIENCE_SECONDS, () -> look(node), Effect::isNone);
    });
  }

  private Effect look(String node) {
    if (!kind.equals("slow")) {
      Answer answer = nodes.ask(node, ObserverTarget.FILES, "TAKE");
      return Effect.of(List.of(!answer.text().startsWith("ok")), answer.toString());
    }
    List<Long> micros =
        IntStream.range(0, FORCED)
            .mapToObj(
                i -> Answer.to("FORCE 0", nodes.address(node, ObserverTarget.FILES), 30_000).text())
            .map(answer -> answer.startsWith("ok ") ? Long.parseLong(answer.substring(3)) : -1)
            .sorted()
            .toList();
    // Some may be fast, as an fsync of a client has just written the same journal.
    return Effect.of(List.of(micros.get(FORCED - 2) >= SLOW_MICROS), "fsyncs took " + micros);
  }
}
