package dev.ordeal.node.server;

import dev.ordeal.node.config.ClusterSecret;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * Proves to the other side of a new connection that this side knows the cluster's secret.
 *
 * <p>A proof is a keyed hash over both greetings as they were sent. Each greeting has a random
 * challenge, so a recorded proof does not fit any other connection. The two sides hash different
 * first bytes, so a proof cannot be sent back to its author.
 */
final class PeerProof {

  private static final byte DIALLING = 1;
  private static final byte LISTENING = 2;
  private static final byte OUTDATED = 3;

  private final ClusterSecret secret;
  private final byte[] dialling;
  private final byte[] listening;

  /**
   * @param dialling the encoded greeting of the side that opened the connection
   * @param listening the encoded greeting of the other side
   */
  PeerProof(ClusterSecret secret, byte[] dialling, byte[] listening) {
    this.secret = secret;
    this.dialling = dialling.clone();
    this.listening = listening.clone();
  }

  /** The proof of the side that opened the connection. */
  byte[] ofDialling() {
    return of(DIALLING);
  }

  /** The proof of the side that accepted the connection. */
  byte[] ofListening() {
    return of(LISTENING);
  }

  /** An incarnation that the listening side has seen of the other one, followed by its proof. */
  byte[] ofOutdated(long seen) {
    byte[] number = ByteBuffer.allocate(Long.BYTES).putLong(seen).array();
    byte[] proof = secret.sign(new byte[] {OUTDATED}, dialling, listening, number);
    return ByteBuffer.allocate(number.length + proof.length).put(number).put(proof).array();
  }

  /** Compares two proofs; the time that this takes does not depend on them. */
  static boolean equal(byte[] expected, byte[] found) {
    return MessageDigest.isEqual(expected, found);
  }

  private byte[] of(byte side) {
    return secret.sign(new byte[] {side}, dialling, listening);
  }
}
