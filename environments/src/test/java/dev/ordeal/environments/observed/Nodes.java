package dev.ordeal.environments.observed;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Asks the nodes of {@link ObserverTarget}.
 *
 * @param clocks by how many microseconds the clock of each node is ahead of ours; nodes on this
 *     machine are absent
 */
record Nodes(List<String> names, Map<String, ClientView> views, Map<String, Long> clocks) {
  private static final int POLL_MILLIS = 150;

  /** How often clocks are compared; the quickest answer counts. */
  private static final int COMPARED = 50;

  /** Of a comparison on a busy machine; far less than the smallest delay. */
  private static final long CLOCK_ERROR_MICROS = 3_000;

  /** Longer than the longest delay of a link. */
  private static final int SILENCE_SECONDS = 4;

  /** The beats of one peer that arrived at a node. */
  record Beats(int arrived, int lost, int changed, long fastestMicros) {
    int all() {
      return arrived + lost + changed;
    }
  }

  /** A link in one direction. */
  record Link(String from, String to) {}

  /** Compares the clocks of nodes on other machines with ours. */
  static Nodes onOtherMachines(List<String> names, Map<String, ClientView> views) {
    Nodes nodes = new Nodes(names, views, Map.of());
    return new Nodes(names, views, nodes.each(nodes::microsAhead));
  }

  private long microsAhead(String node) {
    long ahead = 0;
    long fastest = Long.MAX_VALUE;
    for (int i = 0; i < COMPARED; i++) {
      long asked = nowMicros();
      long there = Long.parseLong(ask(node, ObserverTarget.LINKS, "NOW").text());
      long took = nowMicros() - asked;
      if (took < fastest) {
        fastest = took;
        ahead = there - asked - took / 2;
      }
    }
    return ahead;
  }

  /** Returns how far the measured time of a beat can be off. */
  long toleranceMicros() {
    return clocks.isEmpty() ? 0 : CLOCK_ERROR_MICROS;
  }

  private long microsAheadOf(String node) {
    return clocks.getOrDefault(node, 0L);
  }

  HostPort address(String node, String program) {
    return views.get(node).address(program);
  }

  Answer ask(String node, String program, String line) {
    return Answer.to(line, address(node, program));
  }

  /** Asks all nodes at the same time. */
  <T> Map<String, T> each(Function<String, T> question) {
    Map<String, CompletableFuture<T>> asked = new LinkedHashMap<>();
    names.forEach(node ->
        asked.put(
            node,
            CompletableFuture.supplyAsync(
                () -> question.apply(node), task -> new Thread(task).start())));
    Map<String, T> answers = new LinkedHashMap<>();
    asked.forEach((node, answer) -> answers.put(node, answer.join()));
    return answers;
  }

  /** Returns the time by the clock that all processes of this machine share. */
  static long nowMicros() {
    return System.nanoTime() / 1_000;
  }

  /** Returns the beats of each link that were sent since then; a node that is silent has none. */
  Map<Link, Beats> beatsSince(long micros) {
    Map<Link, Beats> beats = new LinkedHashMap<>();
    String since =
        names.stream()
            .map(node -> " " + node + " " + (micros + microsAheadOf(node)))
            .collect(Collectors.joining());
    each(node -> ask(node, ObserverTarget.LINKS, "SEEN" + since))
        .forEach((node, answer) -> {
          for (String peer : names) {
            if (!peer.equals(node)) {
              beats.put(new Link(peer, node), new Beats(0, 0, 0, -1));
            }
          }
          if (answer.isGiven()) {
            for (String line : answer.text().lines().toList()) {
              String[] words = line.split(" ", -1);
              int arrived = Integer.parseInt(words[1]);
              long travelled =
                  Long.parseLong(words[4]) + microsAheadOf(words[0]) - microsAheadOf(node);
              beats.put(
                  new Link(words[0], node),
                  new Beats(
                      arrived,
                      Integer.parseInt(words[2]),
                      Integer.parseInt(words[3]),
                      arrived == 0 ? -1 : Math.max(0, travelled)));
            }
          }
        });
    return beats;
  }

  /** Returns the links over which nothing arrives, because of a fault. */
  Set<Link> silentLinks() {
    long since = nowMicros();
    await(
        SILENCE_SECONDS,
        () -> beatsSince(since).values().stream().allMatch(each -> each.arrived() > 0));
    Map<Link, Beats> beats = beatsSince(since);
    beats.values().removeIf(each -> each.arrived() > 0);
    return beats.keySet();
  }

  /** Returns whether all links, programs and disks work. */
  boolean areWhole() {
    return silentLinks().isEmpty()
        && each(node -> ask(node, ObserverTarget.FILES, "TAKE")).values().stream()
            .allMatch(answer -> answer.text().startsWith("ok"));
  }

  /** Waits until a condition holds; returns false if it does not in time. */
  static boolean await(int seconds, BooleanSupplier condition) {
    long deadline = System.nanoTime() + seconds * 1_000_000_000L;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      sleep(POLL_MILLIS);
    }
    return true;
  }

  /** Repeats an observation until it is the wanted one or the time is over; returns the last. */
  static <T> T last(int seconds, Supplier<T> look, Predicate<T> isWanted) {
    AtomicReference<T> seen = new AtomicReference<>();
    await(
        seconds,
        () -> {
          seen.set(look.get());
          return isWanted.test(seen.get());
        });
    return seen.get();
  }

  static void sleep(int millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
