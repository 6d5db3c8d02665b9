package dev.ordeal.environments.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.local.CutObserver.Observation;
import dev.ordeal.environments.local.link.Direction;
import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.environments.local.link.Traffic;
import dev.ordeal.harness.Await;
import dev.ordeal.harness.target.Port;
import dev.ordeal.nemesis.Evidence.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The evidence reflects the actual state of links, not the requested one. */
@EnabledOnOs(
    value = OS.LINUX,
    disabledReason = "needs Linux, where all of 127.0.0.0/8 is this machine")
class CutObserverTests {
  private static final Direction THERE = new Direction("n1", "n2");
  private static final Port PEER = new Port("peer", 7391, Port.Role.PEER);

  private final List<AutoCloseable> open = new ArrayList<>();
  private LoopbackBlock block;
  private LinkNetwork links;
  private CutObserver observer;

  @BeforeEach
  void lay() throws Exception {
    List<String> nodes = List.of("n1", "n2");
    block = LoopbackBlock.take(nodes, List.of(PEER));
    links = new LinkNetwork("links-under-observation", block.links(), 7);
    open.add(links);
    open.add(block);
    for (String node : nodes) {
      open.add(answering(block.bind(node, PEER)));
      links.listening(node, PEER.name(), true);
    }
    observer = new CutObserver(links, node -> null);
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  /** A server that takes all it is sent, and closes when the other end has. */
  private static ServerSocket answering(InetSocketAddress address) throws IOException {
    ServerSocket server = new ServerSocket();
    server.bind(address);
    daemon(() -> {
      while (true) {
        Socket socket = server.accept();
        daemon(() -> {
          try (socket) {
            socket.getInputStream().readAllBytes();
          }
        });
      }
    });
    return server;
  }

  private interface Work {
    void run() throws Exception;
  }

  private static void daemon(Work work) {
    Thread thread =
        new Thread(() -> {
          try {
            work.run();
          } catch (Exception e) {
            // Closed.
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  @Test
  void cut_that_is_not_there_is_refused_whether_bytes_flow_or_not() throws Exception {
    Observation quiet = observer.observeCut(List.of(THERE)).get(0);
    assertThat(quiet.status()).isEqualTo(Status.REFUSED);
    assertThat(quiet.words()).contains("new connections answered/answered");

    Socket chatter = new Socket();
    chatter.connect(block.dial("n1", "n2", PEER));
    open.add(chatter);
    daemon(() -> {
      while (true) {
        chatter.getOutputStream().write(1);
        Thread.sleep(5);
      }
    });
    Observation busy = observer.observeCut(List.of(THERE)).get(0);
    assertThat(busy.status()).isEqualTo(Status.REFUSED);
    assertThat(busy.words()).matches("[1-9][0-9]* bytes in 300 ms, .*");
  }

  @Test
  void cut_that_is_there_is_seen_without_any_traffic() throws Exception {
    talk();
    links.cut(Set.of(THERE));

    assertThat(observer.observeCut(List.of(THERE)).get(0).status()).isEqualTo(Status.INSTALLED);
  }

  @Test
  void cut_of_a_link_that_no_node_uses_is_nothing_to_rely_on() throws Exception {
    links.cut(Set.of(THERE));

    Observation cut = observer.observeCut(List.of(THERE)).get(0);
    assertThat(cut.status()).isEqualTo(Status.UNOBSERVED);
    assertThat(cut.words()).isEqualTo("cut, but no node has ever sent anything there");
  }

  /** Sends a byte over the link, as nodes that use it have done before. */
  private void talk() throws IOException {
    try (Socket node = new Socket()) {
      node.connect(block.dial("n1", "n2", PEER));
      node.getOutputStream().write(1);
    }
    Await.until("it arrived", () -> links.traffic().get(THERE).delivered() > 0);
  }

  @Test
  void heal_that_did_not_happen_is_refused_and_one_that_did_is_seen() throws Exception {
    Map<Direction, Traffic> before = links.traffic();
    links.cut(Set.of(THERE));
    Observation cut = observer.observeHealed(List.of(THERE), before).get(0);
    assertThat(cut.status()).isEqualTo(Status.REFUSED);
    assertThat(cut.words()).isEqualTo("no bytes, and a new connection was not made");

    links.cut(Set.of());
    Observation whole = observer.observeHealed(List.of(THERE), before).get(0);
    assertThat(whole)
        .isEqualTo(new Observation(THERE, Status.INSTALLED, "a new connection was answered"));
  }
}
