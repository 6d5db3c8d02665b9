package dev.ordeal.target.microraft.node;

import dev.ordeal.target.raft.TextMap;
import io.microraft.statemachine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The replicated map as the library wants it. A snapshot is a list of keys and values in turn. */
final class ReplicatedMap implements StateMachine {
  private static final String NEW_TERM = "";

  private final TextMap map = new TextMap();

  @Override
  public Object runOperation(long commitIndex, Object operation) {
    return operation.equals(NEW_TERM) ? null : map.apply((String) operation);
  }

  @Override
  public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
    List<String> texts = new ArrayList<>();
    map.copy()
        .forEach(
            (key, value) -> {
              texts.add(key);
              texts.add(value);
            });
    chunks.accept(texts);
  }

  @Override
  public void installSnapshot(long commitIndex, List<Object> chunks) {
    List<?> texts = (List<?>) chunks.get(0);
    Map<String, String> values = new TreeMap<>();
    for (int i = 0; i < texts.size(); i += 2) {
      values.put((String) texts.get(i), (String) texts.get(i + 1));
    }
    map.replace(values);
  }

  @Override
  public Object getNewTermOperation() {
    return NEW_TERM;
  }
}
