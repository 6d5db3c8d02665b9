package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.config.ClusterSecret;
import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.Entry;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Attacks the peer port of a running cluster, as a stranger and as a faulty member. */
@Tag("store")
@Timeout(120)
class HostilePeersTests {

  /** An incarnation that no real node reaches. */
  private static final long FUTURE = 1L << 40;

  private static final ClusterSecret GUESSED = new ClusterSecret("guessed by a stranger");

  @TempDir private Path directory;
  private ServerCluster cluster;

  @BeforeEach
  void start() throws StartException {
    cluster = new ServerCluster(directory, 60, 7401).start();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void a_stranger_is_refused_and_the_node_whose_name_it_took_stays_welcome() throws Exception {
    try (PeerClient stranger = new PeerClient(cluster.peerPort(0))) {
      assertThat(stranger.greet(hello("n2"), GUESSED)).isEqualTo("wrong secret");
      assertThat(stranger.isClosedByNode()).isTrue();
    }
    try (PeerClient stranger = new PeerClient(cluster.peerPort(0))) {
      stranger.send(PeerFrame.HELLO, hello("n2").encode());
      assertThat(stranger.read().type()).isEqualTo(PeerFrame.CHALLENGE);
      stranger.send(new Message.Prepare(0, new Ballot(FUTURE, "n2"), 1));
      assertThat(stranger.isClosedByNode()).isTrue();
    }

    cluster.stop(1);
    cluster.start(1);
    Await.until("n2 is back in its second life", cluster.client(1)::ready);
    Await.until("n1 hears it", () -> connected(1, "n1"));
    assertThat(highestRound(0)).isLessThan(FUTURE);
  }

  @Test
  void numbers_that_no_node_can_count_to_are_refused_and_halt_nobody() throws Exception {
    List<Message> nonsense =
        List.of(
            new Message.Prepare(0, new Ballot(Long.MAX_VALUE, "n2"), 1),
            new Message.Prepare(0, new Ballot(1_000_000, "n2"), Long.MAX_VALUE),
            new Message.Accept(1, new Ballot(1_000_000, "n2"), -7, List.of(), 0));
    for (Message each : nonsense) {
      try (PeerClient faulty = new PeerClient(cluster.peerPort(0))) {
        // Each attempt needs a higher incarnation, because only the newest connection counts.
        Handshake hello =
            Handshake.create(FormatVersion.CURRENT, "c1", "n2", FUTURE + nonsense.indexOf(each));
        assertThat(faulty.greet(hello, ServerCluster.SECRET)).isEmpty();
        faulty.send(each);
        assertThat(faulty.isClosedByNode()).as(each.toString()).isTrue();
      }
    }

    assertThat(highestRound(0)).isLessThan(1_000_000);
    assertThat(cluster.client(0).get("/health").field("status")).isEqualTo("ok");
  }

  @Test
  void an_invented_entry_of_a_stranger_reaches_no_replica() throws Exception {
    Entry invented = new Entry.Apply(Command.of(new Op.Write("a", "\"invented\"")));
    try (PeerClient stranger = new PeerClient(cluster.peerPort(0))) {
      stranger.send(PeerFrame.HELLO, hello("n2").encode());
      stranger.send(new Message.LearnReply(0, 2, List.of(invented), 2));
      stranger.send(new Message.LearnReply(1, 2, List.of(invented), 2));
      assertThat(stranger.read().type()).isEqualTo(PeerFrame.CHALLENGE);
      assertThat(stranger.isClosedByNode()).isTrue();
    }

    assertThat(cluster.client(0).get("/v1/kv/a").status()).isEqualTo(404);
  }

  @Test
  void strangers_can_neither_announce_large_frames_nor_take_the_place_of_a_member()
      throws Exception {
    List<PeerClient> strangers = new ArrayList<>();
    try {
      for (int i = 0; i < 4 * InboundConnections.STRANGERS_MAX; i++) {
        PeerClient stranger = new PeerClient(cluster.peerPort(0));
        strangers.add(stranger);
        stranger.sendBytes(ByteBuffer.allocate(Integer.BYTES).putInt(8 << 20).array());
      }
      try (PeerClient member = new PeerClient(cluster.peerPort(0))) {
        assertThat(member.greet(hello("n3"), ServerCluster.SECRET)).isEmpty();
      }
      for (PeerClient stranger : strangers) {
        stranger.sendBytesIfOpen(new byte[Integer.BYTES]);
        assertThat(stranger.isClosedByNode()).isTrue();
      }
    } finally {
      for (PeerClient stranger : strangers) {
        stranger.close();
      }
    }
  }

  private static Handshake hello(String node) {
    return Handshake.create(FormatVersion.CURRENT, "c1", node, FUTURE);
  }

  private boolean connected(int node, String peer) throws IOException, InterruptedException {
    Map<?, ?> peers = (Map<?, ?>) cluster.client(node).get("/status").field("peers");
    return Boolean.TRUE.equals(((Map<?, ?>) peers.get(peer)).get("connected"));
  }

  /** The highest round that any group of a node has promised. */
  private long highestRound(int node) throws IOException, InterruptedException {
    long highest = 0;
    for (Object group : (List<?>) cluster.client(node).get("/status").field("groups")) {
      String promised = ((Map<?, ?>) group).get("promised").toString();
      highest = Math.max(highest, Long.parseLong(promised.substring(0, promised.indexOf('.'))));
    }
    return highest;
  }
}
