package dev.ordeal.target.jgroups.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.target.raft.ApplyDelay;
import dev.ordeal.target.raft.TextMap;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import org.jgroups.raft.StateMachine;

/** The replicated map as the library wants it, with its commands and answers as bytes. */
final class KeyValueMachine implements StateMachine {
  private final TextMap map = new TextMap();
  private final ApplyDelay delay = new ApplyDelay();

  String get(String key) {
    return map.get(key);
  }

  @Override
  public byte[] apply(byte[] data, int offset, int length, boolean serializeResponse) {
    delay.pause();
    return map.apply(new String(data, offset, length, UTF_8)).getBytes(UTF_8);
  }

  @Override
  public void readContentFrom(DataInput in) throws IOException {
    map.readFrom(in);
  }

  @Override
  public void writeContentTo(DataOutput out) throws IOException {
    map.writeTo(out);
  }
}
