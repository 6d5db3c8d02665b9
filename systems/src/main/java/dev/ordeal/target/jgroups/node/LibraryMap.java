package dev.ordeal.target.jgroups.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.target.raft.ApplyDelay;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/** The library's own replicated map, with one more command: it has no compare-and-set. */
final class LibraryMap extends ReplicatedStateMachine<String, String> {
  private static final String ABSENT = "null";

  private final ApplyDelay delay = new ApplyDelay();

  LibraryMap(JChannel channel) {
    super(channel);
  }

  RaftHandle handle() {
    return raft;
  }

  /** Executes a request as {@link Member#answer} describes it, and waits for the answer. */
  String execute(String request) throws Exception {
    String[] words = request.split(" ", -1);
    return switch (words[0]) {
      case "peek" -> "ok " + present(words[1]);
      case "read", "get" -> "ok " + Objects.requireNonNullElse(get(words[1]), ABSENT);
      case "write" -> {
        put(words[1], words[2]);
        yield "ok " + words[2];
      }
      case "delete" -> {
        remove(words[1]);
        yield "ok " + ABSENT;
      }
      default -> {
        byte[] cas = request.getBytes(UTF_8);
        yield Member.result(raft.set(cas, 0, cas.length, timeout(), TimeUnit.MILLISECONDS), null);
      }
    };
  }

  private String present(String key) {
    synchronized (map) {
      return map.getOrDefault(key, ABSENT);
    }
  }

  /** The library's commands begin with a small number, and ours with the word {@code cas}. */
  @Override
  public byte[] apply(byte[] data, int offset, int length, boolean serializeResponse)
      throws Exception {
    delay.pause();
    if (data[offset] != 'c') {
      return super.apply(data, offset, length, serializeResponse);
    }
    String[] words = new String(data, offset, length, UTF_8).split(" ", -1);
    synchronized (map) {
      String present = present(words[1]);
      if (!present.equals(words[2])) {
        return ("no " + present).getBytes(UTF_8);
      }
      map.put(words[1], words[3]);
      return ("ok " + words[3]).getBytes(UTF_8);
    }
  }
}
