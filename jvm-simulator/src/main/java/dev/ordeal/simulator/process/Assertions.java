package dev.ordeal.simulator.process;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** In which classes of a process {@code assert} is on, as the options of {@code java} say. */
public final class Assertions {
  private static final String PACKAGE = "...";

  /** By what follows the colon; by an empty text for an option without one. */
  private final Map<String, Boolean> scopes = new HashMap<>();

  /** Reads options such as {@code -ea}, {@code -ea:org.example...} and {@code -da:a.Class}. */
  public Assertions(List<String> options) {
    for (String option : options) {
      String[] parts = option.split(":", 2);
      boolean on =
          switch (parts[0]) {
            case "-ea", "-enableassertions" -> true;
            case "-da", "-disableassertions" -> false;
            default -> throw new IllegalArgumentException(option + " is neither -ea nor -da");
          };
      scopes.put(parts.length == 1 ? "" : parts[1], on);
    }
  }

  /** Returns what the most specific option says of a class; empty if none concerns it. */
  public Optional<Boolean> of(String className) {
    Boolean on = scopes.get(className);
    int dot = className.lastIndexOf('.');
    if (on == null && dot < 0) {
      on = scopes.get(PACKAGE);
    }
    while (on == null && dot > 0) {
      on = scopes.get(className.substring(0, dot) + PACKAGE);
      dot = className.lastIndexOf('.', dot - 1);
    }
    return Optional.ofNullable(on == null ? scopes.get("") : on);
  }
}
