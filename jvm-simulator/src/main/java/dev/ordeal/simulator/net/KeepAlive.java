package dev.ordeal.simulator.net;

import static java.net.StandardSocketOptions.SO_KEEPALIVE;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPINTERVAL;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.net.SocketOption;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Probes a connection on which nothing arrives, if its program has asked for that. */
final class KeepAlive {
  private final ThreadLoop loop = CurrentLoop.get();
  private final SocketTimer timer = new SocketTimer(this::expire);
  private final Endpoint endpoint;
  private final Link link;
  private boolean running;
  private long lastHeard;
  private int unanswered;

  KeepAlive(Endpoint endpoint, Link link) {
    this.endpoint = endpoint;
    this.link = link;
  }

  /** Applies the socket's current options. */
  void configure() {
    if (!endpoint.options().get(SO_KEEPALIVE)) {
      stop();
      return;
    }
    if (!running) {
      running = true;
      heard();
    }
    if (unanswered == 0) {
      timer.set(untilIdle());
    }
  }

  void stop() {
    running = false;
    timer.cancel();
  }

  void heard() {
    lastHeard = loop.now();
    unanswered = 0;
  }

  private void expire() {
    if (endpoint.sender().isStalled()) {
      // Linux leaves a connection with unacknowledged data to its retransmissions.
      timer.set(nanos(TCP_KEEPIDLE));
    } else if (untilIdle() > 0) {
      timer.set(untilIdle());
    } else if (givesUp()) {
      endpoint.timeOut();
      if (link.isOpen()) {
        endpoint.sendReset();
      }
    } else if (!endpoint.hasLostPeer() && link.answersProbe()) {
      heard();
      endpoint.probePeer();
      timer.set(untilIdle());
    } else {
      unanswered++;
      timer.set(nanos(TCP_KEEPINTERVAL));
    }
  }

  private boolean givesUp() {
    OptionalLong limit = endpoint.options().userTimeout();
    return limit.isPresent()
        ? unanswered > 0 && loop.now() - lastHeard >= limit.getAsLong()
        : unanswered >= Math.max(1, endpoint.options().get(TCP_KEEPCOUNT));
  }

  private long untilIdle() {
    return nanos(TCP_KEEPIDLE) - (loop.now() - lastHeard);
  }

  private long nanos(SocketOption<Integer> seconds) {
    return TimeUnit.SECONDS.toNanos(Math.max(1, endpoint.options().get(seconds)));
  }
}
