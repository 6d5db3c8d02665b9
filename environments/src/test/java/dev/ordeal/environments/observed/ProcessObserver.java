package dev.ordeal.environments.observed;

import dev.ordeal.nemesis.FaultInjection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Observes what becomes of a node's two programs and its files. A program that was started again
 * gives another answer to {@code WHO}.
 */
final class ProcessObserver implements Observer {
  private static final List<String> PROGRAMS = List.of(ObserverTarget.LINKS, ObserverTarget.FILES);
  private static final Effect HIDDEN = new Effect(Effect.Amount.UNKNOWN, "did not answer before");
  private static final int PATIENCE_SECONDS = 20;

  private final Nodes nodes;
  private final List<?> victims;
  private final ClientLoad load;

  /** {@code pause}, {@code program}, or how the processes end. */
  private final String fault;

  private final List<?> programs;
  private final Map<String, String> earlier = new LinkedHashMap<>();
  private final Map<String, Integer> acknowledged = new LinkedHashMap<>();

  /** The nodes whose disks take files. */
  private final Set<String> writing = new HashSet<>();

  private final long mark = Nodes.nowMicros();

  ProcessObserver(Nodes nodes, List<?> victims, FaultInjection injection, ClientLoad load) {
    this.nodes = nodes;
    this.victims = victims;
    this.load = load;
    this.fault = injection.details().getOrDefault("kind", injection.family()).toString();
    this.programs =
        Optional.ofNullable(injection.details().get("program"))
            .<List<?>>map(List::of)
            .orElse(PROGRAMS);
  }

  @Override
  public void before() {
    for (String node : nodes.names()) {
      for (String program : PROGRAMS) {
        Answer answer = nodes.ask(node, program, "WHO");
        if (answer.isGiven()) {
          earlier.put(node + program, answer.text());
        }
      }
      nodes.ask(node, ObserverTarget.FILES, "ENDED");
      if (nodes.ask(node, ObserverTarget.FILES, "LEAVE " + mark).text().startsWith("ok")) {
        writing.add(node);
      }
    }
  }

  @Override
  public Map<String, Effect> during() {
    nodes.names().forEach(node -> acknowledged.put(node, load.acknowledged(node)));
    return nodes.each(node -> {
      List<Boolean> parts = new ArrayList<>();
      StringBuilder words = new StringBuilder();
      if (answering(node).isEmpty()) {
        return HIDDEN;
      }
      for (String program : answering(node)) {
        Answer answer = nodes.ask(node, program, "WHO");
        if (victims.contains(node) && programs.contains(program)) {
          parts.add(
              switch (fault) {
                case "pause" -> answer.kind() == Answer.Kind.NONE; // Its port stays open.
                case "program" -> !answer.isGiven(); // A proxy may still accept connections.
                default -> answer.isRefused();
              });
        } else if (!answer.text().equals(earlier.get(node + program))) {
          parts.addAll(List.of(true, false)); // A fault where there should be none.
        }
        words.append(program).append(": ").append(answer).append("; ");
      }
      return Effect.of(parts, words.toString());
    });
  }

  @Override
  public Map<String, Effect> after() {
    return nodes.each(node -> {
      if (answering(node).isEmpty()) {
        return HIDDEN;
      }
      List<String> left = new ArrayList<>();
      for (String program : answering(node)) {
        Answer answer =
            Nodes.last(PATIENCE_SECONDS, () -> nodes.ask(node, program, "WHO"), Answer::isGiven);
        boolean shouldChange =
            victims.contains(node) && programs.contains(program) && !fault.equals("pause");
        boolean isSame = answer.text().equals(earlier.get(node + program));
        if (!answer.isGiven() || isSame == shouldChange) {
          left.add(program + " was " + earlier.get(node + program) + ", is " + answer);
        }
      }
      if (!writing.contains(node)) {
        return left(left);
      }
      boolean isVictim = victims.contains(node);
      boolean isWiped = isVictim && fault.equals("wipe");
      boolean losesUnforced = isWiped || (isVictim && fault.equals("power"));
      expect(left, node, "HAS " + acknowledged.get(node), isWiped ? "no" : "yes");
      expect(left, node, "LEFT " + mark, losesUnforced ? "gone" : "ok");
      if (isWiped) {
        expect(left, node, "FOUND", "0");
      }
      boolean asked = isVictim && List.of("shutdown", "rolling", "upgrade").contains(fault);
      expect(left, node, "ENDED", asked ? "yes" : "no");
      if (isVictim && fault.equals("upgrade")) {
        expect(left, node, "VERSION", "2");
      }
      return left(left);
    });
  }

  private static Effect left(List<String> left) {
    return new Effect(left.isEmpty() ? Effect.Amount.NONE : Effect.Amount.SOME, left.toString());
  }

  /** Returns the programs that answered before the injection. */
  private List<String> answering(String node) {
    return PROGRAMS.stream().filter(program -> earlier.containsKey(node + program)).toList();
  }

  private void expect(List<String> left, String node, String question, String answer) {
    String found = nodes.ask(node, ObserverTarget.FILES, question).text();
    if (!found.equals(answer)) {
      left.add(question + ": " + found + " instead of " + answer);
    }
  }
}
