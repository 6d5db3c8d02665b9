package dev.ordeal.environments.simulated.image;

import dev.ordeal.history.text.Sha256;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Computes digests in the form that images use. */
final class Digests {
  static final String PREFIX = "sha256:";

  private Digests() {}

  static String finish(MessageDigest digest) {
    return PREFIX + HexFormat.of().formatHex(digest.digest());
  }

  static String of(byte[] content) {
    MessageDigest digest = Sha256.begin();
    digest.update(content);
    return finish(digest);
  }

  static String digits(String digest) {
    return digest.substring(PREFIX.length());
  }
}
