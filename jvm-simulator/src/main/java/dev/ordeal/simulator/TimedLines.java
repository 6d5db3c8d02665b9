package dev.ordeal.simulator;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.thread.Events;
import dev.ordeal.simulator.thread.Preemption;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Begins each line with the virtual time in seconds. Programs flush after each line, and a write to
 * a file costs more than the line itself, so only {@link #save} writes all lines.
 */
final class TimedLines extends FilterOutputStream {
  private static final long MICRO = 1_000;
  private static final int DIGITS = 6;
  private static final int BUFFER = 1 << 16;

  /** Listeners get no more of a line, which a program may never end. */
  private static final int LONGEST_LINE = 1 << 20;

  private final LongSupplier now;
  private final Consumer<String> reader;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private boolean lineBegins = true;

  TimedLines(OutputStream out, LongSupplier now, Consumer<String> reader) {
    super(new BufferedOutputStream(out, BUFFER));
    this.now = now;
    this.reader = reader;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] data, int from, int length) throws IOException {
    int end = from + length;
    int begin = from;
    while (begin < end) {
      int stop = begin;
      while (stop < end && data[stop] != '\n') {
        stop++;
      }
      if (lineBegins) {
        out.write(time().getBytes(StandardCharsets.US_ASCII));
        line.reset();
      }
      lineBegins = stop < end;
      out.write(data, begin, stop - begin + (lineBegins ? 1 : 0));
      line.write(data, begin, Math.min(stop - begin, LONGEST_LINE - line.size()));
      if (lineBegins) {
        String text = line.toString(StandardCharsets.UTF_8);
        reader.accept(text);
        Preemption.call();
        Events.after(ProgramEvent.Kind.LOG, text);
      }
      begin = stop + 1;
    }
  }

  @Override
  public void flush() {}

  /** Writes all lines so far to the file. */
  void save() throws IOException {
    out.flush();
  }

  /** Formats by hand, since programs log much. */
  private String time() {
    long micros = now.getAsLong() / MICRO;
    String text = "0".repeat(DIGITS) + micros;
    int whole = Math.max(1, Long.toString(micros).length() - DIGITS);
    int end = text.length() - DIGITS;
    return text.substring(end - whole, end) + "." + text.substring(end) + " ";
  }
}
