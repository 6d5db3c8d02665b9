package dev.ordeal.nemesis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Collectors;

/**
 * The faults that can be named on the command line: {@code partition,kill:leader,pause}.
 *
 * @param known one fault for each family, with all its variants, in the order of listings
 */
public record Faults(List<Fault> known) {

  private static final Fault RESET =
      new ProcessFault(ProcessFault.Kind.RESET, ProcessFault.CHOICES);

  /** The built-in faults: to add one, write its class and name it here. */
  public static final Faults BUILT_IN =
      new Faults(
          List.of(
              new PartitionFault(PartitionFault.DRAWN),
              new ProcessFault(ProcessFault.Kind.KILL, ProcessFault.CHOICES),
              new ProcessFault(ProcessFault.Kind.PAUSE, ProcessFault.CHOICES),
              new LinkFault(Impairment.Kind.DELAY, ProcessFault.CHOICES),
              new LinkFault(Impairment.Kind.LOSS, ProcessFault.CHOICES),
              new LinkFault(Impairment.Kind.DUPLICATE, ProcessFault.CHOICES),
              new LinkFault(Impairment.Kind.REORDER, ProcessFault.CHOICES),
              new LinkFault(Impairment.Kind.CORRUPT, ProcessFault.CHOICES),
              new DiskFault(DiskFault.TOLERABLE),
              new ClockFault(ClockFault.DRAWN),
              new RestartsFault(),
              new ProcessFault(ProcessFault.Kind.SHUTDOWN, ProcessFault.CHOICES),
              new ProgramFault(List.of()),
              new ProcessFault(ProcessFault.Kind.POWER, ProcessFault.CHOICES),
              new ProcessFault(ProcessFault.Kind.LEAVE, ProcessFault.SINGLE),
              new ProcessFault(ProcessFault.Kind.WIPE, List.of(NodeSelector.ONE)),
              RESET,
              ActionFault.ALL));

  /** Copies the list. */
  public Faults {
    known = List.copyOf(known);
  }

  /**
   * Returns the built-in faults and those that jars on the class path add.
   *
   * @throws IllegalArgumentException if a jar adds a family that is already there
   */
  public static Faults load() {
    List<Fault> known = new ArrayList<>(BUILT_IN.known);
    for (Fault added : ServiceLoader.load(Fault.class)) {
      for (Fault other : known) {
        if (other.family().equals(added.family())) {
          throw new IllegalArgumentException(
              "two faults are named '%s': %s and %s"
                  .formatted(
                      added.family(), other.getClass().getName(), added.getClass().getName()));
        }
      }
      known.add(added);
    }
    return new Faults(known);
  }

  /** Returns the faults that a system must survive while a majority of its nodes works. */
  public List<Fault> tolerable() {
    return known.stream().filter(Fault::isTolerable).toList();
  }

  /**
   * Reads a list of faults: families separated by commas, each alone (all its variants) or with one
   * variant after a colon; {@code all} for {@link #tolerable}; or {@code none}.
   *
   * @throws IllegalArgumentException with one line that names the wrong word and lists the right
   *     ones
   */
  public List<Fault> parse(String text) {
    return parse(text, Map.of());
  }

  /**
   * Reads a list of faults in which a variant may also be a node, such as n1, or a key of {@code
   * aims}.
   *
   * @throws IllegalArgumentException with one line that names the wrong word and lists the right
   *     ones
   */
  public List<Fault> parse(String text, Map<String, List<String>> aims) {
    if (text.strip().equals("none")) {
      return List.of();
    }
    if (text.strip().equals("all")) {
      return tolerable();
    }
    Map<String, List<Fault>> families = new LinkedHashMap<>();
    for (String word : text.split(",", -1)) {
      if (word.strip().equals("all") || word.strip().equals("none")) {
        throw new IllegalArgumentException(
            "'%s' cannot be combined with other faults: found '%s'".formatted(word.strip(), text));
      }
      Fault fault = one(word.strip(), aims);
      families.computeIfAbsent(fault.family(), family -> new ArrayList<>()).add(fault);
    }
    return families.values().stream().flatMap(List::stream).toList();
  }

  private Fault one(String word, Map<String, List<String>> aims) {
    int colon = word.indexOf(':');
    Fault fault = family(colon < 0 ? word : word.substring(0, colon));
    if (colon < 0) {
      return fault;
    }
    String variant = word.substring(colon + 1);
    try {
      return fault.only(variant);
    } catch (IllegalArgumentException noVariant) {
      if (aims.containsKey(variant) || variant.matches("n[1-9]\\d*")) {
        return new AimedFault(fault.only("one"), aims.getOrDefault(variant, List.of(variant)));
      }
      throw aims.isEmpty()
          ? noVariant
          : new IllegalArgumentException(
              noVariant.getMessage() + ", " + String.join(", ", aims.keySet()), noVariant);
    }
  }

  /**
   * Returns the fault of a family, with all its variants.
   *
   * @throws IllegalArgumentException if it is unknown, with one line that lists the others
   */
  public Fault family(String name) {
    for (Fault fault : known) {
      if (fault.family().equals(name)) {
        return fault;
      }
    }
    throw new IllegalArgumentException(
        "unknown fault '%s'; available: %s, all, none"
            .formatted(name, known.stream().map(Fault::family).collect(Collectors.joining(", "))));
  }

  /**
   * Returns an injection again, as it was recorded.
   *
   * @throws IllegalArgumentException if the family is unknown or the details do not belong to it
   */
  public FaultInjection repeat(String family, String what, Map<String, Object> details) {
    return family(family).repeat(what, details);
  }
}
