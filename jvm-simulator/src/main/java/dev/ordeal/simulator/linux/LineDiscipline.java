package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.function.IntConsumer;

/** Edits, echoes and translates what passes through a terminal, as its termios(3) say. */
final class LineDiscipline {
  static final int TERMIOS_BYTES = 36;

  private static final int CAPACITY = 4095;
  private static final int CONTROL_CHARACTERS = 17;
  private static final int VINTR = 0;
  private static final int VQUIT = 1;
  private static final int VERASE = 2;
  private static final int VKILL = 3;
  private static final int VEOF = 4;
  private static final int VTIME = 5;
  private static final int VMIN = 6;
  private static final int VEOL = 11;
  private static final int DELETE = 0x7f;

  private enum Flag {
    INLCR(0, 0x40),
    IGNCR(0, 0x80),
    ICRNL(0, 0x100),
    OPOST(4, 1),
    ONLCR(4, 4),
    ISIG(12, 1),
    ICANON(12, 2),
    ECHO(12, 8),
    ECHONL(12, 0x40),
    NOFLSH(12, 0x80),
    ECHOCTL(12, 0x200);

    private final int offset;
    private final int bit;

    Flag(int offset, int bit) {
      this.offset = offset;
      this.bit = bit;
    }
  }

  /** Begins with the settings that Linux gives to a new terminal. */
  private final ByteBuffer termios =
      Struct.of(TERMIOS_BYTES)
          .put(Struct.ints(0x500, 5, 0xbf, 0x8a3b))
          .put(CONTROL_CHARACTERS, HexFormat.of().parseHex("031c7f150400010011131a00120f1716"));

  private final ByteBuffer line = ByteBuffer.allocate(CAPACITY + 1);
  private final ByteQueue output = new ByteQueue();
  private final IntConsumer signalForeground;
  private ByteQueue input = new ByteQueue();

  LineDiscipline(IntConsumer signalForeground) {
    this.signalForeground = signalForeground;
  }

  byte[] settings() {
    return Struct.bytes(termios).clone();
  }

  void set(byte[] settings) {
    termios.put(0, settings);
    if (!has(Flag.ICANON) && line.position() > 0) {
      endLine();
    }
  }

  private boolean has(Flag flag) {
    return (termios.getInt(flag.offset) & flag.bit) != 0;
  }

  private int control(int index) {
    return Byte.toUnsignedInt(termios.get(CONTROL_CHARACTERS + index));
  }

  /** A control character of zero is turned off. */
  private boolean is(int key, int index) {
    return key != 0 && key == control(index);
  }

  /** Returns what the slave can read. In canonical mode, each part is a line. */
  ByteQueue input() {
    return input;
  }

  /** Returns what the master can read. */
  ByteQueue output() {
    return output;
  }

  static int room(ByteQueue queue) {
    return Math.max(0, CAPACITY - queue.size());
  }

  void discardInput() {
    input = new ByteQueue();
    line.clear();
  }

  /** Returns how long a read waits for input; empty if it has no limit. */
  OptionalLong readLimitNanos() {
    return has(Flag.ICANON) || control(VMIN) > 0
        ? OptionalLong.empty()
        : OptionalLong.of(control(VTIME) * TimeStruct.SECOND / 10);
  }

  byte[] readInput(int most) {
    return input.read(has(Flag.ICANON) ? Math.min(most, input.firstLength()) : most, false);
  }

  /** Takes what the slave writes. */
  void print(byte... data) {
    String text = new String(data, StandardCharsets.ISO_8859_1);
    output.add(
        (has(Flag.OPOST) && has(Flag.ONLCR) ? text.replace("\n", "\r\n") : text)
            .getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Takes what the master writes. */
  void type(byte[] keys) {
    for (byte key : keys) {
      if (key != '\r') {
        press(key == '\n' && has(Flag.INLCR) ? '\r' : Byte.toUnsignedInt(key));
      } else if (!has(Flag.IGNCR)) {
        press(has(Flag.ICRNL) ? '\n' : '\r');
      }
    }
  }

  private void press(int key) {
    if (has(Flag.ISIG) && (is(key, VINTR) || is(key, VQUIT))) {
      if (!has(Flag.NOFLSH)) {
        discardInput();
      }
      echo(key);
      signalForeground.accept(is(key, VINTR) ? Signal.SIGINT : Signal.SIGQUIT);
    } else if (!has(Flag.ICANON)) {
      input.add(new byte[] {(byte) key});
      echo(key);
    } else if (is(key, VERASE) || is(key, VKILL)) {
      erase(is(key, VKILL) ? line.position() : Math.min(1, line.position()));
    } else if (is(key, VEOF)) {
      endLine();
    } else if (key == '\n' || is(key, VEOL)) {
      line.put((byte) key);
      echo(key);
      endLine();
    } else if (line.position() < CAPACITY) {
      line.put((byte) key);
      echo(key);
    }
  }

  private void erase(int count) {
    line.position(line.position() - count);
    if (has(Flag.ECHO) && count > 0) {
      print(Struct.encode("\b \b".repeat(count)));
    }
  }

  private void endLine() {
    input.add(Arrays.copyOf(Struct.bytes(line), line.position()));
    line.clear();
  }

  private void echo(int key) {
    boolean isControl = (key < ' ' && key != '\n' && key != '\t') || key == DELETE;
    if (has(Flag.ECHO) && has(Flag.ECHOCTL) && isControl) {
      print((byte) '^', (byte) (key ^ '@'));
    } else if (has(Flag.ECHO) || (key == '\n' && has(Flag.ECHONL) && has(Flag.ICANON))) {
      print((byte) key);
    }
  }
}
