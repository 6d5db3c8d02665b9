package dev.ordeal.environments.local.link;

import dev.ordeal.environments.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Makes a listening address silent by filling its backlog with our own connections, so that the
 * kernel drops every further SYN. A client then sees the same as on a network that drops packets:
 * no answer, and retransmissions that succeed after the heal.
 */
final class BacklogFiller {
  /** How often to try; once is enough unless the machine is very busy. */
  private static final int ROUNDS = 5;

  private static final long SETTLE_MILLIS = 20;

  private final InetSocketAddress address;
  private final int backlog;
  private final List<SocketChannel> pending = new ArrayList<>();
  private final List<SocketChannel> fillers = new ArrayList<>();
  private final Set<SocketAddress> ours = new HashSet<>();

  BacklogFiller(InetSocketAddress address, int backlog) {
    this.address = address;
    this.backlog = backlog;
  }

  /**
   * Fills the backlogs of listeners that accept no connections; blocks for about 20 ms.
   *
   * @throws IOException if a connection cannot be opened
   */
  static void fill(Collection<BacklogFiller> queues) throws IOException {
    List<BacklogFiller> unfilled = new ArrayList<>(queues);
    for (int round = 0; round < ROUNDS && !unfilled.isEmpty(); round++) {
      for (BacklogFiller queue : unfilled) {
        queue.offer();
      }
      if (!Threads.sleep(SETTLE_MILLIS)) {
        throw new IOException("interrupted while cutting links");
      }
      for (Iterator<BacklogFiller> each = unfilled.iterator(); each.hasNext(); ) {
        if (each.next().settle()) {
          each.remove();
        }
      }
    }
  }

  /** Starts one more connection than fits: the kernel queues one more than the backlog. */
  private synchronized void offer() throws IOException {
    for (int i = 0; i < backlog + 2; i++) {
      SocketChannel filler = SocketChannel.open();
      pending.add(filler);
      filler.configureBlocking(false);
      filler.connect(address);
    }
  }

  /**
   * Keeps the connections that the kernel has queued, and closes the others.
   *
   * @return whether the backlog is full, that is, whether there were others
   */
  private synchronized boolean settle() {
    boolean full = false;
    for (SocketChannel filler : pending) {
      if (taken(filler)) {
        fillers.add(filler);
      } else {
        full = true;
        Connection.closeQuietly(filler);
      }
    }
    pending.clear();
    return full;
  }

  private boolean taken(SocketChannel filler) {
    try {
      if (filler.finishConnect()) {
        ours.add(filler.getLocalAddress());
        return true;
      }
      return false;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns whether an accepted connection is one of ours. */
  synchronized boolean isOurs(SocketChannel accepted) throws IOException {
    return ours.contains(accepted.getRemoteAddress());
  }

  /** Closes our connections after the backlog was emptied. */
  synchronized void release() {
    pending.forEach(Connection::closeQuietly);
    fillers.forEach(Connection::closeQuietly);
    pending.clear();
    fillers.clear();
    ours.clear();
  }
}
