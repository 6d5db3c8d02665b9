package dev.ordeal.runner.scenario;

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
 * Maps each node of a cluster to the node that takes its place: in a variant of a scenario, or when
 * real nodes replay a simulated failure.
 *
 * @param from the nodes that clients talk to, in order; any other node keeps its place
 * @param to the same nodes in another order
 */
public record NodeMapping(List<String> from, List<String> to) {
  private static final Pattern WORD = Pattern.compile("[\\w.-]+");

  public String map(String node) {
    return from.contains(node) ? to.get(from.indexOf(node)) : node;
  }

  public String original(String mapped) {
    return from.get(to.indexOf(mapped));
  }

  /**
   * Maps a node to another one. The other nodes keep their order, because many elections use it to
   * break ties.
   */
  public NodeMapping with(String node, String mapped) {
    List<String> others = new ArrayList<>(to);
    others.remove(mapped);
    others.add(from.indexOf(node), mapped);
    return new NodeMapping(from, others);
  }

  /** Lets two mapped nodes swap places. */
  public NodeMapping swapped(String one, String other) {
    List<String> changed = new ArrayList<>(to);
    Collections.swap(changed, to.indexOf(one), to.indexOf(other));
    return new NodeMapping(from, changed);
  }

  /** Maps a client thread of a node to the matching thread of its mapped node. */
  public int thread(int original) {
    int node = original % from.size();
    return original - node + from.indexOf(to.get(node));
  }

  /** Returns the node that a thread talks to. */
  public String node(int thread) {
    return from.get(thread % from.size());
  }

  /** Returns the matching thread of every node, beginning with the given one. */
  public IntStream atEachNode(int thread) {
    int size = from.size();
    return IntStream.range(0, size).map(n -> thread - thread % size + (thread + n) % size);
  }

  /** Returns a fault with the mapped nodes as its victims. */
  public FaultInjection fault(FaultInjection original, Faults faults) {
    return faults.repeat(original.family(), words(original.what()), json(original.details()));
  }

  private String words(String text) {
    return WORD.matcher(text).replaceAll(word -> Matcher.quoteReplacement(map(word.group())));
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
