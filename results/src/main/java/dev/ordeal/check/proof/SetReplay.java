package dev.ordeal.check.proof;

import dev.ordeal.history.Call;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A set with add, remove, contains, and read of all elements. */
final class SetReplay implements Replay {
  private final Set<Object> elements = new HashSet<>();

  @Override
  public String noun() {
    return "set";
  }

  @Override
  public boolean supports(Call call) {
    return switch (call.operation().f()) {
      case "add", "remove" -> true;
      case "contains" -> !Replay.isResultKnown(call) || call.result() instanceof Boolean;
      case "read" ->
          !Replay.isResultKnown(call) || call.result() == null || call.result() instanceof List;
      default -> false;
    };
  }

  @Override
  public boolean apply(Call call) {
    Object element = call.operation().value();
    switch (call.operation().f()) {
      case "add" -> elements.add(element);
      case "remove" -> elements.remove(element);
      case "contains" -> {
        return !Replay.isResultKnown(call) || call.result().equals(elements.contains(element));
      }
      default -> {
        return !Replay.isResultKnown(call) || elements.equals(new HashSet<>(returned(call)));
      }
    }
    return true;
  }

  private static List<?> returned(Call read) {
    return read.result() == null ? Collections.emptyList() : (List<?>) read.result();
  }

  @Override
  public Replay copy() {
    SetReplay copy = new SetReplay();
    copy.elements.addAll(elements);
    return copy;
  }

  @Override
  public Object state() {
    return new HashSet<>(elements);
  }

  @Override
  public boolean relevant(Call other, List<Call> known) {
    String f = other.operation().f();
    Object element = other.operation().value();
    return (f.equals("add") && known.stream().anyMatch(call -> observes(call, element, true)))
        || (f.equals("remove") && known.stream().anyMatch(call -> observes(call, element, false)));
  }

  /** Returns whether the call observed that the element was present, or absent. */
  static boolean observes(Call call, Object element, boolean there) {
    return switch (call.operation().f()) {
      case "contains" ->
          Objects.equals(element, call.operation().value()) && call.result().equals(there);
      case "read" -> returned(call).contains(element) == there;
      default -> false;
    };
  }
}
