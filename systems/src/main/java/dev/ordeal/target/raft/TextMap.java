package dev.ordeal.target.raft;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * The replicated state of a node: a map of texts. Its commands are {@code read KEY}, {@code write
 * KEY VALUE}, {@code delete KEY} and {@code cas KEY EXPECTED NEW}; the answer is {@code ok VALUE},
 * or {@code no ACTUAL} if a value was not the expected one. An absent key has the value {@code
 * null}.
 *
 * <p>Runs in the processes of nodes, so it uses nothing but the JDK.
 */
public final class TextMap {
  private static final String ABSENT = "null";

  private final Map<String, String> values = new TreeMap<>();

  /** Returns the present value of a key on this node, which may lag behind others. */
  public synchronized String get(String key) {
    return values.getOrDefault(key, ABSENT);
  }

  /** Executes a command and returns the answer. */
  public synchronized String apply(String command) {
    String[] words = command.split(" ", -1);
    String key = words[1];
    String present = get(key);
    return switch (words[0]) {
      case "read" -> "ok " + present;
      case "write" -> put(key, words[2]);
      case "delete" -> {
        values.remove(key);
        yield "ok " + ABSENT;
      }
      case "cas" -> words[2].equals(present) ? put(key, words[3]) : "no " + present;
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    };
  }

  private String put(String key, String value) {
    values.put(key, value);
    return "ok " + value;
  }

  /** Returns a copy of all values. */
  public synchronized Map<String, String> copy() {
    return new TreeMap<>(values);
  }

  /** Writes all values. */
  public void writeTo(DataOutput out) throws IOException {
    Map<String, String> present = copy();
    out.writeInt(present.size());
    for (Map.Entry<String, String> each : present.entrySet()) {
      out.writeUTF(each.getKey());
      LongText.write(each.getValue(), out);
    }
  }

  /** Replaces all values by those that {@link #writeTo} has written. */
  public void readFrom(DataInput in) throws IOException {
    Map<String, String> others = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      others.put(in.readUTF(), LongText.read(in));
    }
    replace(others);
  }

  /** Replaces all values. */
  public synchronized void replace(Map<String, String> others) {
    values.clear();
    values.putAll(others);
  }
}
