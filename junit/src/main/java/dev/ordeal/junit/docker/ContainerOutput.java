package dev.ordeal.junit.docker;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** What a container or a command in it has printed, in the frames in which Docker sends it. */
final class ContainerOutput {
  static final byte STDOUT = 1;
  static final byte STDERR = 2;

  /** Like Docker's log rotation, this drops the oldest output. */
  private static final int BYTES_MAX = 16 << 20;

  private final TreeMap<Long, byte[]> frames = new TreeMap<>();
  private long written;

  OutputStream stream(byte number) {
    return new OutputStream() {
      @Override
      public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] data, int from, int length) {
        add(number, Arrays.copyOfRange(data, from, from + length));
      }
    };
  }

  void add(byte stream, byte[] data) {
    if (data.length > 0) {
      byte[] frame =
          ByteBuffer.allocate(8 + data.length)
              .putInt(stream << 24)
              .putInt(data.length)
              .put(data)
              .array();
      frames.headMap(written - BYTES_MAX).clear();
      frames.put(written, frame);
      written += frame.length;
    }
  }

  /**
   * Returns a body with the chosen streams, which ends once it has caught up and no more can come.
   */
  EngineResponse.Body reader(boolean stdout, boolean stderr, BooleanSupplier goesOn) {
    return new EngineResponse.Body() {
      private long position;
      private boolean isOver;

      @Override
      public Optional<byte[]> next() {
        if (isOver) {
          return Optional.empty();
        }
        isOver = !goesOn.getAsBoolean();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        frames.tailMap(position).values().stream()
            .filter(frame -> frame[0] == STDOUT ? stdout : stderr)
            .forEach(bytes::writeBytes);
        position = written;
        return Optional.of(bytes.toByteArray());
      }
    };
  }
}
