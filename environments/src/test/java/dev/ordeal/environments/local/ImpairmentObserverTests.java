package dev.ordeal.environments.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.local.link.Direction;
import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.harness.target.Port;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Impairment;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A delay as it is observed on a busy machine, where some connections are slow in any case. */
class ImpairmentObserverTests {
  private static final Port PEER = new Port("peer", 7400, Port.Role.PEER);
  private static final Direction THERE = new Direction("n1", "n2");
  private static final long DELAY_NANOS = 200_000_000;
  private static final int BUSY_MILLIS = 300;

  private static final Impairment DELAY =
      new Impairment(
          Impairment.Kind.DELAY, List.of("n1"), Impairment.Way.FROM, 1_000_000, DELAY_NANOS, 0);

  @Test
  void links_of_a_busy_machine_are_not_taken_to_be_delayed() throws Exception {
    assertThat(observe(true).status()).isEqualTo(Status.REFUSED);
    assertThat(observe(false).status()).isEqualTo(Status.INSTALLED);
  }

  /** Observes a link that has no delay, but whose other end answers the first connection late. */
  private static Effect observe(boolean begun) throws Exception {
    List<String> nodes = List.of("n1", "n2");
    try (LoopbackBlock block = LoopbackBlock.take(nodes, List.of(PEER));
        LinkNetwork links = new LinkNetwork("busy-links", block.links(), 7);
        ServerSocket server = new ServerSocket()) {
      server.bind(block.bind("n2", PEER));
      Thread node = new Thread(() -> answer(server));
      node.start();
      links.listening("n2", PEER.name(), true);
      return new ImpairmentObserver(links, _ -> null)
          .observeDelay(DELAY, begun, Map.of("n1", Set.of(THERE)))
          .get("n1");
    }
  }

  private static void answer(ServerSocket server) {
    try {
      for (int connection = 0; ; connection++) {
        try (Socket socket = server.accept()) {
          Thread.sleep(connection == 0 ? BUSY_MILLIS : 0);
          socket.getInputStream().readAllBytes();
        }
      }
    } catch (IOException | InterruptedException e) {
      // The test is over.
    }
  }
}
