package dev.ordeal.simulator.net;

import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_SNDBUF;

import java.net.SocketOption;

/** How much a writer may be ahead of its reader: its send buffer and their receive buffer. */
final class Window {
  /** Linux raises a smaller request to about this. */
  private static final int SMALLEST_BUFFER = 2304;

  /** Linux's {@code wmem_max} and {@code rmem_max}; older kernels have less. */
  private static final int LARGEST_BUFFER = 4 << 20;

  private final HostNetwork host;
  private final SocketOptionValues writer;
  private final SocketOptionValues reader;
  private int size;
  private int unread;
  private boolean grown;

  Window(HostNetwork host, SocketOptionValues writer, SocketOptionValues reader) {
    this.host = host;
    this.writer = writer;
    this.reader = reader;
    resize();
  }

  /** Applies the sockets' current options. */
  void resize() {
    int send = buffer(writer, SO_SNDBUF);
    int receive = buffer(reader, SO_RCVBUF);
    if (writer.isSet(SO_SNDBUF)) {
      size = reader.isSet(SO_RCVBUF) ? send + receive : Math.max(host.window(), send);
    } else {
      size = reader.isSet(SO_RCVBUF) ? Math.max(host.window(), receive) : host.window();
    }
    if (grown) {
      size = Math.max(size, 2 * (send + receive));
    }
  }

  /** Takes as much as Linux can, which reserves twice the sizes that Java reports. */
  void grow() {
    grown = true;
    resize();
  }

  private static int buffer(SocketOptionValues options, SocketOption<Integer> which) {
    return Math.max(SMALLEST_BUFFER, Math.min(options.get(which), LARGEST_BUFFER));
  }

  int free() {
    return size - unread;
  }

  boolean isFull() {
    return unread >= size;
  }

  void written(int bytes) {
    unread += bytes;
  }

  void read(int bytes) {
    unread -= bytes;
  }
}
