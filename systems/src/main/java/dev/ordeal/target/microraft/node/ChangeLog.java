package dev.ordeal.target.microraft.node;

import dev.ordeal.target.raft.TextMap;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The commands of a {@code RaftWatchClient}. Each change is an entry of the map, and so of its
 * snapshots. Its revision is its index in the Raft log.
 */
final class ChangeLog {
  private ChangeLog() {}

  /** Executes {@code change KEY VALUE}. The key itself holds the number of its changes. */
  static String change(TextMap map, long index, String command) {
    String[] words = command.split(" ", -1);
    long number = count(map, words[1]) + 1;
    map.apply("write " + words[1] + "@" + number + " " + index + "=" + words[2]);
    map.apply("write " + words[1] + " " + number);
    return "ok " + index;
  }

  /** Executes {@code watch KEY AFTER} on a map that has applied this index. */
  static String watch(TextMap map, long index, String command) {
    String[] words = command.split(" ", -1);
    Deque<String> answer = new ArrayDeque<>();
    for (long number = count(map, words[1]); number > 0; number--) {
      String change = map.get(words[1] + "@" + number);
      if (Long.parseLong(change.split("=", 2)[0]) <= Long.parseLong(words[2])) {
        break;
      }
      answer.addFirst(change);
    }
    answer.addFirst("ok " + index);
    return String.join(" ", answer);
  }

  private static long count(TextMap map, String key) {
    return map.get(key).equals("null") ? 0 : Long.parseLong(map.get(key));
  }
}
