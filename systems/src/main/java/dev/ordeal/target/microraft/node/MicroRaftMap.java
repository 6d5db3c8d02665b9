package dev.ordeal.target.microraft.node;

import dev.ordeal.target.raft.ApplyDelay;
import dev.ordeal.target.raft.TextMap;
import io.microraft.statemachine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The replicated map as the library wants it. Each chunk of a snapshot is a list of keys and values
 * in turn.
 */
final class MicroRaftMap implements StateMachine {
  private static final String NEW_TERM = "";

  private final TextMap map = new TextMap();
  private final ApplyDelay delay = new ApplyDelay();
  private final int chunkCount;

  MicroRaftMap(int chunkCount) {
    this.chunkCount = chunkCount;
  }

  @Override
  public Object runOperation(long commitIndex, Object operation) {
    String command = (String) operation;
    if (!command.startsWith("read ")) {
      delay.pause();
    }
    return switch (command.split(" ", 2)[0]) {
      case NEW_TERM -> null;
      case "change" -> ChangeLog.change(map, commitIndex, command);
      case "watch" -> ChangeLog.watch(map, commitIndex, command);
      default -> map.apply(command);
    };
  }

  @Override
  public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
    List<String> texts = new ArrayList<>();
    map.copy()
        .forEach((key, value) -> {
          texts.add(key);
          texts.add(value);
        });
    int pairs = texts.size() / 2;
    for (int i = 0; i < chunkCount; i++) {
      chunks.accept(
          texts.subList(2 * (pairs * i / chunkCount), 2 * (pairs * (i + 1) / chunkCount)));
    }
  }

  @Override
  public void installSnapshot(long commitIndex, List<Object> chunks) {
    List<Object> texts = new ArrayList<>();
    chunks.forEach(chunk -> texts.addAll((List<?>) chunk));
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
