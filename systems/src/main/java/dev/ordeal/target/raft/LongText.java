package dev.ordeal.target.raft;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Writes texts of any length, in parts: {@code writeUTF} refuses more than 64 KiB, which a set in
 * one key can reach. Runs in the processes of nodes, so it uses nothing but the JDK.
 */
public final class LongText {
  /** A character takes up to three bytes. A shorter part is the last one. */
  private static final int PART = 20_000;

  private LongText() {}

  /** Writes a text. */
  public static void write(String text, DataOutput out) throws IOException {
    int from = 0;
    for (; text.length() - from >= PART; from += PART) {
      out.writeUTF(text.substring(from, from + PART));
    }
    out.writeUTF(text.substring(from));
  }

  /** Reads what {@link #write} wrote. */
  public static String read(DataInput in) throws IOException {
    StringBuilder text = new StringBuilder();
    String part = in.readUTF();
    for (; part.length() == PART; part = in.readUTF()) {
      text.append(part);
    }
    return text.append(part).toString();
  }
}
