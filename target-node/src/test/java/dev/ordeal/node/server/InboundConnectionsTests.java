package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.config.ClusterSecret;
import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.mutants.Mutants;
import dev.ordeal.node.policy.LinkRules;
import java.net.Socket;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InboundConnectionsTests {

  private static final Handshake SELF = Handshake.create(FormatVersion.CURRENT, "c1", "n1", 5);

  private final InboundConnections connections =
      new InboundConnections(SELF, Set.of("n2", "n3"), LinkRules.CORRECT);

  @Test
  void only_the_newest_connection_of_a_peer_is_accepted() {
    Handshake first = hello("c1", "n2", 1, 1);
    Handshake second = hello("c1", "n2", 1, 2);
    Handshake restarted = hello("c1", "n2", 2, 1);
    try (InboundConnection older = connection();
        InboundConnection newer = connection()) {
      assertThat(connections.admit(first, older)).isEmpty();
      assertThat(connections.isCurrent(first)).isTrue();

      assertThat(connections.admit(second, newer)).isEmpty();
      assertThat(connections.isCurrent(first)).isFalse();
      assertThat(connections.isCurrent(second)).isTrue();

      assertThat(connections.admit(restarted, newer)).isEmpty();
      assertThat(connections.isCurrent(second)).isFalse();
    }
  }

  @Test
  void an_older_connection_or_incarnation_is_refused_even_after_the_newer_one_ended() {
    try (InboundConnection connection = connection()) {
      assertThat(connections.admit(hello("c1", "n2", 2, 7), connection)).isEmpty();
      connections.ended(connection);

      assertThat(connections.admit(hello("c1", "n2", 2, 7), connection))
          .isEqualTo("a later connection has been admitted");
      assertThat(connections.admit(hello("c1", "n2", 1, 9), connection))
          .isEqualTo("incarnation went down from 2 to 1: an old connection, or a lost disk");
      assertThat(connections.admit(hello("c1", "n3", 1, 1), connection))
          .as("another peer")
          .isEmpty();
    }
  }

  /** Otherwise a replaced process could go past its replacement, and lock that out. */
  @Test
  void a_peer_learns_of_a_later_incarnation_only_if_that_is_no_longer_connected() {
    Handshake earlier = hello("c1", "n2", 1, 1);
    try (InboundConnection connection = connection()) {
      connections.admit(hello("c1", "n2", 2, 7), connection);
      assertThat(connections.endedIncarnation(earlier)).isZero();

      connections.ended(connection);
      assertThat(connections.endedIncarnation(earlier)).isEqualTo(2);
    }
  }

  @Test
  void m18_accepts_a_peer_whose_incarnation_went_down() {
    LinkRules broken = Mutants.byId("M18").orElseThrow().policies().links();
    InboundConnections permissive = new InboundConnections(SELF, Set.of("n2", "n3"), broken);
    Handshake before = hello("c1", "n2", 4, 1);
    Handshake wiped = hello("c1", "n2", 1, 1);
    try (InboundConnection connection = connection()) {
      assertThat(permissive.admit(before, connection)).isEmpty();
      assertThat(permissive.admit(wiped, connection)).isEmpty();
      assertThat(permissive.isCurrent(wiped)).isTrue();
    }
  }

  @Test
  void strangers_are_refused() {
    try (InboundConnection connection = connection()) {
      assertThat(connections.admit(hello("c2", "n2", 1, 1), connection))
          .isEqualTo("expected cluster c1, found c2");
      assertThat(connections.admit(hello("c1", "n9", 1, 1), connection))
          .isEqualTo("expected one of the other members, found n9");
    }
  }

  private static Handshake hello(String cluster, String node, long incarnation, long connection) {
    return Handshake.create(FormatVersion.CURRENT, cluster, node, incarnation).on(connection);
  }

  private InboundConnection connection() {
    return new InboundConnection(
        new Socket(), SELF, ClusterSecret.random(), connections, received -> {});
  }
}
