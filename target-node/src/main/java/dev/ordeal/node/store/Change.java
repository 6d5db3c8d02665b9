package dev.ordeal.node.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A change that computes the new value of a key from the old one, so that clients need not read it
 * before. Values and arguments are canonical JSON text.
 */
public enum Change {
  /** Adds a whole number to another. An absent one is 0. The result is the sum. */
  ADD,
  /** Appends a text to another. */
  APPEND,
  /** Puts an element at the end of a list. */
  PUSH,
  /** Puts an element at the end of a list unless the list contains it. */
  INSERT,
  /** Removes the first element of a list. It is the result; an empty list has none. */
  TAKE,
  /**
   * Takes a lock. The result is its fencing token, which is greater than all earlier ones. A lock
   * is stored as {@code [token, 1]} while it is held, and as {@code [token, 0]} while it is free.
   */
  ACQUIRE,
  /** Releases a lock that is held with the token of the argument. */
  RELEASE;

  /** The longest value that a change may lead to; a message between nodes must hold it. */
  public static final int VALUE_LENGTH_MAX = 256 << 10;

  /** The argument of changes that need none. */
  public static final String NO_ARGUMENT = "null";

  private static final String EMPTY = "[]";
  private static final String HELD = ",1]";
  private static final String FREE = ",0]";

  /**
   * The effect of a change.
   *
   * @param next the new value
   * @param result what the client learns, if anything
   */
  record Effect(String next, Optional<String> result) {
    private static Effect of(String next) {
      return new Effect(next, Optional.empty());
    }
  }

  /** Returns its name as it stands in paths and descriptions, for example {@code add}. */
  public String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the change can be made with this argument, if the key has a suitable value. */
  public boolean accepts(String argument) {
    return switch (this) {
      case ADD, RELEASE -> number(argument).isPresent();
      case APPEND -> isText(argument);
      case PUSH, INSERT -> !argument.equals(NO_ARGUMENT);
      case TAKE, ACQUIRE -> argument.equals(NO_ARGUMENT);
    };
  }

  /** Returns the effect; empty if the present value does not allow the change. */
  Optional<Effect> apply(Optional<String> present, String argument) {
    if (!accepts(argument)) {
      return Optional.empty();
    }
    Optional<Effect> effect =
        switch (this) {
          case ADD -> add(present.orElse("0"), argument);
          case APPEND -> append(present.orElse("\"\""), argument);
          case PUSH -> push(present.orElse(EMPTY), argument);
          case INSERT ->
              isList(present.orElse(EMPTY)) && elements(present.orElse(EMPTY)).contains(argument)
                  ? Optional.of(Effect.of(present.orElse(EMPTY)))
                  : push(present.orElse(EMPTY), argument);
          case TAKE -> take(present.orElse(EMPTY));
          case ACQUIRE -> acquire(present.orElse("[0" + FREE));
          case RELEASE ->
              present.filter(lock -> lock.equals("[" + argument + HELD)).isPresent()
                  ? Optional.of(Effect.of("[" + argument + FREE))
                  : Optional.empty();
        };
    return effect.filter(each -> each.next().length() <= VALUE_LENGTH_MAX);
  }

  private static Optional<Effect> add(String present, String argument) {
    return number(present)
        .flatMap(before -> {
          long amount = number(argument).orElseThrow();
          long sum = before + amount;
          // The sum has the sign of neither only if it does not fit into 64 bits.
          boolean fits = ((before ^ sum) & (amount ^ sum)) >= 0;
          String next = Long.toString(sum);
          return fits ? Optional.of(new Effect(next, Optional.of(next))) : Optional.empty();
        });
  }

  private static Optional<Effect> append(String present, String argument) {
    return isText(present)
        ? Optional.of(Effect.of(present.substring(0, present.length() - 1) + argument.substring(1)))
        : Optional.empty();
  }

  private static Optional<Effect> push(String present, String argument) {
    if (!isList(present)) {
      return Optional.empty();
    }
    String before = present.substring(0, present.length() - 1);
    return Optional.of(Effect.of(before + (present.equals(EMPTY) ? "" : ",") + argument + "]"));
  }

  private static Optional<Effect> take(String present) {
    if (!isList(present) || present.equals(EMPTY)) {
      return isList(present) ? Optional.of(Effect.of(present)) : Optional.empty();
    }
    int end = endOfElement(present, 1);
    boolean isLast = end == present.length() - 1;
    String rest = isLast ? EMPTY : "[" + present.substring(end + 1);
    return Optional.of(new Effect(rest, Optional.of(present.substring(1, end))));
  }

  private static Optional<Effect> acquire(String lock) {
    if (!isList(lock) || !lock.endsWith(FREE)) {
      return Optional.empty();
    }
    return number(lock.substring(1, lock.length() - FREE.length()))
        .filter(last -> last < Long.MAX_VALUE)
        .map(last -> Long.toString(last + 1))
        .map(token -> new Effect("[" + token + HELD, Optional.of(token)));
  }

  private static Optional<Long> number(String json) {
    try {
      return Optional.of(Long.valueOf(json));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static boolean isText(String json) {
    return json.startsWith("\"");
  }

  private static boolean isList(String json) {
    return json.startsWith("[");
  }

  private static List<String> elements(String list) {
    List<String> elements = new ArrayList<>();
    int start = 1;
    while (start < list.length() - 1) {
      int end = endOfElement(list, start);
      elements.add(list.substring(start, end));
      start = end + 1;
    }
    return elements;
  }

  /** The place of the comma or bracket after the element of a list that begins at {@code start}. */
  private static int endOfElement(String list, int start) {
    int depth = 0;
    boolean isQuoted = false;
    int place = start;
    while (isQuoted || depth > 0 || (list.charAt(place) != ',' && list.charAt(place) != ']')) {
      char each = list.charAt(place);
      if (each == '"') {
        isQuoted = !isQuoted;
      } else if (isQuoted) {
        place += each == '\\' ? 1 : 0;
      } else if (each == '[' || each == '{') {
        depth++;
      } else if (each == ']' || each == '}') {
        depth--;
      }
      place++;
    }
    return place;
  }
}
