package dev.ordeal.check.proof;

import dev.ordeal.history.Call;
import java.util.List;
import java.util.Objects;

/** An entry of a map. Its put and remove may return the old value. */
final class MapEntryReplay implements Replay {
  private final boolean answersOld;
  private Object value;

  MapEntryReplay(boolean answersOld) {
    this.answersOld = answersOld;
  }

  @Override
  public String noun() {
    return "entry";
  }

  @Override
  public boolean supports(Call call) {
    return switch (call.operation().f()) {
      case "get", "put", "remove", "delete", "put-if-absent" -> true;
      case "replace", "cas" ->
          call.operation().value() instanceof List<?> pair
              && pair.size() == 2
              && !(Replay.isResultKnown(call) && Boolean.FALSE.equals(call.result()));
      default -> false;
    };
  }

  @Override
  public boolean apply(Call call) {
    Object argument = call.operation().value();
    boolean known = Replay.isResultKnown(call);
    return switch (call.operation().f()) {
      case "get" -> !known || Objects.equals(call.result(), value);
      case "put-if-absent" -> {
        boolean absent = value == null;
        boolean truth = call.result() instanceof Boolean;
        if (known && !Objects.equals(call.result(), truth ? (Object) absent : value)) {
          yield false;
        }
        value = absent ? argument : value;
        yield true;
      }
      case "replace", "cas" -> {
        List<?> pair = (List<?>) argument;
        if (!Objects.equals(value, pair.get(0))) {
          yield false;
        }
        value = pair.get(1);
        yield true;
      }
      default -> {
        if (answersOld && known && !Objects.equals(call.result(), value)) {
          yield false;
        }
        value = call.operation().f().equals("put") ? argument : null;
        yield true;
      }
    };
  }

  @Override
  public Replay copy() {
    MapEntryReplay copy = new MapEntryReplay(answersOld);
    copy.value = value;
    return copy;
  }

  /** The state must not be null, which stands for nothing. */
  @Override
  public Object state() {
    return value == null ? "nothing" : List.of(value);
  }
}
