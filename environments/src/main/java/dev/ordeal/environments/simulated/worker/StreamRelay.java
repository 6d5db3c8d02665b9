package dev.ordeal.environments.simulated.worker;

import dev.ordeal.environments.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** Connects a socket to the standard input and output of a process, until either side ends. */
final class StreamRelay {
  private static final int BUFFER_BYTES = 1 << 16;

  interface Work {
    void run() throws IOException;
  }

  private StreamRelay() {}

  static void start(SocketChannel socket, Process process) {
    inThread(() -> {
      try (OutputStream out = process.getOutputStream()) {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        while (socket.read(buffer.clear()) >= 0) {
          out.write(buffer.array(), 0, buffer.position());
          out.flush();
        }
      }
    });
    inThread(() -> {
      InputStream in = process.getInputStream();
      try (socket) {
        byte[] bytes = new byte[BUFFER_BYTES];
        for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
          socket.write(ByteBuffer.wrap(bytes, 0, count));
        }
      } finally {
        in.transferTo(
            OutputStream.nullOutputStream()); // A full pipe would keep the process from ending.
      }
    });
  }

  static void inThread(Work work) {
    Threads.startDaemon(
        "ordeal-worker-relay",
        () -> {
          try {
            work.run();
          } catch (IOException closed) {
            // The other side sees the end of its stream.
          }
        });
  }
}
