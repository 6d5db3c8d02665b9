package dev.ordeal.environments.local.link;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Opens new connections through links, as a node would, and reports the outcome.
 *
 * <p>The probe works with any protocol: it connects and closes its own half without sending data.
 * The server then closes its half or sends something. This answer proves that the link works in
 * both directions.
 */
public final class ConnectionProbe {
  private static final long POLL_MILLIS = 3;

  /** The outcome of a connection attempt. */
  public enum Outcome {
    /** No answer to the handshake. */
    SILENT,
    /** The connection was refused. */
    REFUSED,
    /** Connected, then reset. */
    RESET,
    /** Connected, but no answer arrived. */
    CONNECTED,
    /** Connected, and the other end answered. */
    ANSWERED
  }

  /**
   * The outcome of a connection attempt, and its duration.
   *
   * @param outcome the outcome
   * @param nanos the time until the outcome was known, or until the probe gave up
   */
  public record Result(Outcome outcome, long nanos) {}

  private final SocketChannel channel;
  private final long begunNanos = System.nanoTime();
  private long tookNanos;
  private Outcome outcome = Outcome.SILENT;
  private boolean finished;

  private ConnectionProbe(InetSocketAddress address) throws IOException {
    channel = SocketChannel.open();
    channel.configureBlocking(false);
    try {
      channel.connect(address);
    } catch (ConnectException e) {
      finish(Outcome.REFUSED);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Opens one connection through each link, all in parallel. Blocks until all outcomes are known or
   * the time is over.
   *
   * @throws IOException if no connections can be opened at all
   */
  public static Map<LinkPlan, Result> through(Collection<LinkPlan> links, Duration time)
      throws IOException {
    long deadline = System.nanoTime() + time.toNanos();
    Map<LinkPlan, ConnectionProbe> attempts = new LinkedHashMap<>();
    try {
      for (LinkPlan link : links) {
        attempts.put(link, new ConnectionProbe(link.front()));
      }
      List<ConnectionProbe> open = new ArrayList<>(attempts.values());
      open.removeIf(ConnectionProbe::finished);
      while (!open.isEmpty() && System.nanoTime() - deadline < 0) {
        Thread.sleep(POLL_MILLIS);
        open.removeIf(ConnectionProbe::finished);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while probing links", e);
    } finally {
      for (ConnectionProbe attempt : attempts.values()) {
        attempt.channel.close();
      }
    }
    Map<LinkPlan, Result> results = new LinkedHashMap<>();
    attempts.forEach((link, attempt) -> results.put(link, attempt.result()));
    return results;
  }

  /**
   * Opens one connection in each direction, on the first port that has a link; see {@link
   * #through}.
   *
   * @throws IOException if no connections can be opened at all
   */
  public static Map<Direction, Result> along(
      LinkNetwork links, Collection<Direction> directions, Duration time) throws IOException {
    Map<Direction, LinkPlan> chosen = new LinkedHashMap<>();
    for (LinkPlan link : links.links()) {
      if (directions.contains(link.direction())) {
        chosen.putIfAbsent(link.direction(), link);
      }
    }
    Map<Direction, Result> results = new LinkedHashMap<>();
    through(chosen.values(), time).forEach((link, result) -> results.put(link.direction(), result));
    return results;
  }

  /** Checks the connection without blocking, and returns whether the outcome is known. */
  private boolean finished() {
    if (finished) {
      return true;
    }
    try {
      if (outcome == Outcome.SILENT) {
        if (!channel.finishConnect()) {
          return false;
        }
        outcome = Outcome.CONNECTED;
        channel.shutdownOutput();
      }
      if (channel.read(ByteBuffer.allocate(1)) != 0) {
        finish(Outcome.ANSWERED);
      }
    } catch (IOException e) {
      finish(outcome == Outcome.SILENT ? Outcome.REFUSED : Outcome.RESET);
    }
    return finished;
  }

  private Result result() {
    return new Result(outcome, finished ? tookNanos : System.nanoTime() - begunNanos);
  }

  private void finish(Outcome result) {
    outcome = result;
    tookNanos = System.nanoTime() - begunNanos;
    finished = true;
  }
}
