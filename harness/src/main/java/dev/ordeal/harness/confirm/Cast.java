package dev.ordeal.harness.confirm;

import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Faults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Maps each simulated node (a part) to the real node that stands in for it (its player).
 *
 * @param parts the simulated nodes, in order
 * @param players the real node for each of them
 */
record Cast(List<String> parts, List<String> players) {
  private static final Pattern WORD = Pattern.compile("[\\w.-]+");

  String player(String part) {
    return players.get(parts.indexOf(part));
  }

  String part(String player) {
    return parts.get(players.indexOf(player));
  }

  /**
   * Assigns a part to a real node. The other nodes keep their order, because many elections use it
   * to break ties.
   */
  Cast with(String part, String player) {
    List<String> others = new ArrayList<>(players);
    others.remove(player);
    others.add(parts.indexOf(part), player);
    return new Cast(parts, others);
  }

  /** Swaps the parts of two real nodes. */
  Cast swapped(String one, String other) {
    List<String> changed = new ArrayList<>(players);
    Collections.swap(changed, players.indexOf(one), players.indexOf(other));
    return new Cast(parts, changed);
  }

  /** Maps a client thread of a simulated node to the matching thread of its real node. */
  int thread(int simulated) {
    int node = simulated % parts.size();
    return simulated - node + parts.indexOf(players.get(node));
  }

  /** Returns the real node that a thread talks to. */
  String node(int thread) {
    return parts.get(thread % parts.size());
  }

  /** Returns the matching thread of every real node, beginning with the given one. */
  IntStream atEachNode(int thread) {
    int size = parts.size();
    return IntStream.range(0, size).map(n -> thread - thread % size + (thread + n) % size);
  }

  /** Returns a fault with the real nodes as its victims. */
  FaultInjection fault(FaultInjection simulated, Faults faults) {
    return faults.repeat(simulated.family(), words(simulated.what()), json(simulated.details()));
  }

  private String words(String text) {
    return WORD.matcher(text)
        .replaceAll(
            word ->
                Matcher.quoteReplacement(
                    parts.contains(word.group()) ? player(word.group()) : word.group()));
  }

  private Map<String, Object> json(Map<?, ?> object) {
    Map<String, Object> renamed = new LinkedHashMap<>();
    object.forEach((name, value) -> renamed.put(words(name.toString()), value(value)));
    return renamed;
  }

  private Object value(Object value) {
    if (value instanceof Map<?, ?> object) {
      return json(object);
    }
    if (value instanceof List<?> list) {
      return list.stream().map(this::value).toList();
    }
    if (value instanceof Integer number) {
      return number.longValue();
    }
    return value instanceof String text ? words(text) : value;
  }
}
