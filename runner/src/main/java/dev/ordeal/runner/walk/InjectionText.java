package dev.ordeal.runner.walk;

import static dev.ordeal.history.text.Json.LIMITED_JSON;

import dev.ordeal.history.text.Json;
import dev.ordeal.history.text.LimitedJson;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.workload.settings.Nearest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/**
 * The text form of a fault in a scenario: {@code kill n1 n2}, {@code partition n1 deaf to n2 n3; n2
 * deaf to n1}, or the family with the details in JSON for all others.
 */
public final class InjectionText {
  /** The delay of a single link, as on the command line. */
  public static final String LATE_LINK = "delay:link";

  private static final TypeReference<LinkedHashMap<String, Object>> OBJECT =
      new TypeReference<>() {};
  private static final String DEAF = "deaf";
  private static final String DEAF_TO = " deaf to ";
  private static final String NODES = "nodes";

  private InjectionText() {}

  public static String of(FaultInjection injection) {
    Map<String, Object> details = injection.details();
    String rest;
    if (details.get(DEAF) instanceof Map<?, ?> deaf) {
      rest =
          deaf.entrySet().stream()
              .map(each -> each.getKey() + DEAF_TO + words(each.getValue()))
              .collect(Collectors.joining("; "));
    } else if (details.size() == 1 && details.get(NODES) instanceof List<?> nodes) {
      rest = words(nodes);
    } else {
      rest = Json.write(LIMITED_JSON.writer(), details);
    }
    return (injection.family() + " " + rest).strip();
  }

  private static String words(Object names) {
    return ((List<?>) names).stream().map(Object::toString).collect(Collectors.joining(" "));
  }

  /**
   * Reads a fault.
   *
   * @throws IllegalArgumentException with the problem in one line
   */
  public static FaultInjection read(String text, Faults faults) {
    int space = text.indexOf(' ');
    String family = space < 0 ? text : text.substring(0, space);
    String rest = space < 0 ? "" : text.substring(space + 1).strip();
    Map<String, Object> details = new LinkedHashMap<>();
    if (rest.startsWith("{")) {
      try {
        details = LIMITED_JSON.readValue(rest, OBJECT);
      } catch (JacksonException e) {
        throw new IllegalArgumentException("invalid JSON object: " + LimitedJson.problem(e), e);
      }
    } else if (rest.contains(DEAF_TO) || family.equals("partition")) {
      Map<String, List<String>> deaf = new LinkedHashMap<>();
      for (String part : rest.split(";", -1)) {
        String[] sides = part.strip().split(DEAF_TO, -1);
        if (sides.length != 2) {
          throw new IllegalArgumentException(
              "expected 'n1 deaf to n2 n3', found '%s'".formatted(part.strip()));
        }
        deaf.computeIfAbsent(sides[0].strip(), node -> new ArrayList<>())
            .addAll(List.of(sides[1].strip().split(" +")));
      }
      details.put(NODES, List.copyOf(deaf.keySet()));
      details.put(DEAF, deaf);
    } else {
      details.put(NODES, new ArrayList<>(Arrays.asList(rest.split(" +"))));
    }
    checkFamily(family, faults);
    return faults.repeat(family, rest, details);
  }

  /** Returns the fault as on the command line: only the kind that occurs, if its family has any. */
  public static String fault(FaultInjection injection) {
    return injection.details().get("kind") instanceof String kind
        ? injection.family() + ":" + kind
        : injection.family();
  }

  /** Returns every node that a fault names. */
  public static List<String> nodes(FaultInjection injection) {
    Set<String> nodes = names(injection.details().get(NODES));
    nodes.addAll(names(injection.details().get(DEAF)));
    if (fault(injection).equals(LATE_LINK)) {
      nodes.addAll(names(injection.details().get("to")));
    }
    return List.copyOf(nodes);
  }

  /** Returns all node names in a value: a list of nodes, or a map from receivers to senders. */
  private static Set<String> names(Object value) {
    Set<String> names = new LinkedHashSet<>();
    if (value instanceof List<?> list) {
      list.forEach(each -> names.add(each.toString()));
    } else if (value instanceof Map<?, ?> map) {
      map.forEach((receiver, senders) -> {
        names.add(receiver.toString());
        names.addAll(names(senders));
      });
    }
    return names;
  }

  /** Refuses an unknown family, and suggests the closest. */
  public static void checkFamily(String name, Faults faults) {
    List<String> names = new ArrayList<>();
    faults.known().forEach(fault -> names.add(fault.family()));
    names.addAll(List.of("all", "none"));
    if (!names.contains(name)) {
      throw new IllegalArgumentException(Nearest.unknown("fault", name, names));
    }
  }
}
