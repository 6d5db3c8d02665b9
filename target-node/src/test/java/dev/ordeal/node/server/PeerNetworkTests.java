package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.config.ClusterSecret;
import dev.ordeal.node.config.Endpoint;
import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.Input;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.policy.LinkRules;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The networks of two nodes over real sockets, with a proxy from a to b. */
@Tag("store")
@Timeout(120)
class PeerNetworkTests {

  /** Each test uses its own ports, because a closed port may stay taken for a moment. */
  private static final AtomicInteger PORTS = new AtomicInteger(7200);

  private static final ClusterSecret SECRET = new ClusterSecret("known to both networks");

  private final int portA = PORTS.incrementAndGet();
  private final int portB = PORTS.incrementAndGet();
  private final int portOfProxy = PORTS.incrementAndGet();
  private final List<Integer> heardByA = new CopyOnWriteArrayList<>();
  private final List<Integer> heardByB = new CopyOnWriteArrayList<>();
  private final List<Message> arrived = new CopyOnWriteArrayList<>();
  private final List<Long> outdated = new CopyOnWriteArrayList<>();
  private TcpProxy proxy;
  private PeerNetwork a;
  private PeerNetwork b;

  @BeforeEach
  void start() throws IOException {
    b = network("b", portB, "a", portA, heardByB);
    proxy = new TcpProxy(Loopback.address(1, portOfProxy), Loopback.address(1, portB));
    a = network("a", portA, "b", portOfProxy, heardByA);
    a.start();
    b.start();
    Await.until("both links are up", () -> linkOf(a).connected() && linkOf(b).connected());
  }

  @AfterEach
  void stop() throws IOException {
    a.close();
    b.close();
    proxy.close();
  }

  @Test
  void messages_arrive_in_order_in_both_directions() {
    for (int i = 0; i < 200; i++) {
      a.send("b", message(i));
      b.send("a", message(1000 + i));
      a.flush();
      b.flush();
    }

    Await.until("all arrived", () -> heardByA.size() == 200 && heardByB.size() == 200);
    assertThat(heardByB).isSorted();
    assertThat(heardByA).isSorted();
  }

  @Test
  void a_stalled_link_is_reset_and_its_old_bytes_never_arrive() {
    proxy.hold();
    send(50);
    Await.until("the silence is noticed", () -> !linkOf(a).connected());
    b.send("a", message(7));
    b.flush();
    Await.until("the other way is open meanwhile", () -> heardByA.contains(7));
    send(60);
    long old = System.nanoTime() + LinkQueue.AGE_NANOS_MAX + TimeUnit.MILLISECONDS.toNanos(100);
    Await.until("that is old", () -> System.nanoTime() > old);

    proxy.release();
    Await.until("the link is up again", () -> linkOf(a).connected());

    Await.until("new messages arrive", () -> sendAndLook(70));
    assertThat(heardByB).containsOnly(70);
  }

  @Test
  void messages_before_a_flush_leave_in_one_frame() {
    long framesBefore = linkOf(a).frames();
    for (int i = 0; i < 20; i++) {
      a.send("b", message(i));
    }
    a.flush();

    Await.until("all arrived", () -> heardByB.size() == 20);
    assertThat(heardByB).isSorted();
    assertThat(linkOf(a).queue().taken()).isEqualTo(20);
    // The link may have been awake for a ping at that moment.
    assertThat(linkOf(a).frames() - framesBefore).isBetween(1L, 2L);
  }

  @Test
  void a_large_message_arrives_whole() {
    // About 3 MB in which no part repeats.
    String text =
        IntStream.range(0, 500_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));
    Message large = new Message.LeaderHint(3, new Ballot(1, text));

    a.send("b", large);
    a.flush();

    Await.until("it arrived", () -> heardByB.contains(3));
    assertThat(arrived).withFailMessage("the message changed on its way").containsExactly(large);
  }

  @Test
  void a_node_with_another_secret_is_refused_and_knows_why() throws IOException {
    int port = PORTS.incrementAndGet();
    try (PeerNetwork stranger =
        network("a", port, "b", portB, heardByA, new ClusterSecret("known to nobody else"))) {
      stranger.start();

      Await.until("it knows", () -> linkOf(stranger).problem().equals("refused: wrong secret"));
    }
    Await.until("the real a is still heard", () -> sendAndLook(3));
  }

  @Test
  void a_node_learns_that_its_peer_has_seen_a_later_incarnation_of_it() throws IOException {
    try (PeerClient later = new PeerClient(Loopback.address(1, portB))) {
      Handshake hello = Handshake.create(FormatVersion.CURRENT, "c1", "a", 9).on(1);
      assertThat(later.greet(hello, SECRET)).isEmpty();
    }

    Await.until("it knows", () -> linkOf(a).problem().contains("went down from 9 to 1"));
    assertThat(outdated).isNotEmpty().containsOnly(9L);
  }

  /** Otherwise a stranger could use up the incarnations of a node. */
  @Test
  void a_node_believes_no_stranger_who_knows_a_later_incarnation() throws IOException {
    int port = PORTS.incrementAndGet();
    byte[] greeting = Handshake.create(FormatVersion.CURRENT, "c1", "b", 1).encode();
    try (ServerSocket stranger = new ServerSocket();
        PeerNetwork dialling = network("a", PORTS.incrementAndGet(), "b", port, heardByA)) {
      stranger.bind(Loopback.address(1, port));
      dialling.start();
      while (!linkOf(dialling).problem().contains("secret") && outdated.isEmpty()) {
        try (Socket socket = stranger.accept()) {
          DataInputStream in = new DataInputStream(socket.getInputStream());
          byte[] hello = PeerFrame.read(in, PeerFrame.HANDSHAKE_BYTES_MAX).payload();
          socket.getOutputStream().write(PeerFrame.encode(PeerFrame.CHALLENGE, greeting));
          PeerFrame.read(in, PeerFrame.HANDSHAKE_BYTES_MAX);
          byte[] guess = new PeerProof(ClusterSecret.random(), hello, greeting).ofOutdated(9);
          socket.getOutputStream().write(PeerFrame.encode(PeerFrame.OUTDATED, guess));
          in.read();
        } catch (IOException closed) {
          // The node has given up this connection, and opens the next one.
        }
      }
    }
    assertThat(outdated).isEmpty();
  }

  /** Otherwise whoever answers at the address of b could relay the proof to c, and speak as a. */
  @Test
  void a_node_proves_nothing_to_another_node_than_the_one_that_it_dials() throws IOException {
    int port = PORTS.incrementAndGet();
    try (ServerSocket relay = new ServerSocket();
        PeerNetwork dialling = network("a", PORTS.incrementAndGet(), "b", port, heardByA)) {
      relay.bind(Loopback.address(1, port));
      dialling.start();
      // On a slow machine the first connections may time out.
      while (!linkOf(dialling).problem().equals("expected b there, found c of c1")) {
        assertThat(proofAfterGreetingOf("c", relay)).isFalse();
      }
    }
  }

  /** Greets the next connection as another node; returns whether the caller then proves itself. */
  private static boolean proofAfterGreetingOf(String node, ServerSocket listener) {
    try (Socket socket = listener.accept()) {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      PeerFrame.read(in, PeerFrame.HANDSHAKE_BYTES_MAX);
      byte[] greeting = Handshake.create(FormatVersion.CURRENT, "c1", node, 1).encode();
      socket.getOutputStream().write(PeerFrame.encode(PeerFrame.CHALLENGE, greeting));
      return PeerFrame.read(in, PeerFrame.HANDSHAKE_BYTES_MAX).type() == PeerFrame.PROOF;
    } catch (IOException closed) {
      return false;
    }
  }

  @Test
  void garbage_at_the_listener_does_no_harm() throws IOException {
    try (Socket socket = new Socket(Loopback.host(1), portB)) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      assertThat(socket.getInputStream().read()).as("closed").isEqualTo(-1);
    }

    Await.until("the link still works", () -> sendAndLook(1));
  }

  /** Repeats the message until it arrives, because the transport may lose it. */
  private boolean sendAndLook(int number) {
    send(number);
    return heardByB.contains(number);
  }

  private void send(int number) {
    a.send("b", message(number));
    a.flush();
  }

  private PeerNetwork network(String node, int port, String peer, int peerPort, List<Integer> heard)
      throws IOException {
    return network(node, port, peer, peerPort, heard, SECRET);
  }

  private PeerNetwork network(
      String node, int port, String peer, int peerPort, List<Integer> heard, ClusterSecret secret)
      throws IOException {
    ServerSocket listener = new ServerSocket();
    listener.setReuseAddress(true);
    listener.bind(Loopback.address(1, port));
    Map<String, Endpoint> peers = Map.of(peer, Loopback.endpoint(1, peerPort));
    return new PeerNetwork(
        listener,
        Handshake.create(FormatVersion.CURRENT, "c1", node, 1),
        secret,
        peers,
        LinkRules.CORRECT,
        received -> {
          received.forEach(each -> arrived.add(each.message()));
          received.forEach(each -> heard.add(group(each)));
        },
        outdated::add);
  }

  private static int group(Input.Received received) {
    return received.message().group();
  }

  private static PeerLink linkOf(PeerNetwork network) {
    return network.links().iterator().next();
  }

  private static Message message(int number) {
    return new Message.AskLeader(number);
  }
}
