package dev.ordeal.environments.docker.cluster;

import dev.ordeal.history.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;

/** Computes the SHA-256 of files, which identifies an image by its content. */
final class ContentHash {
  private ContentHash() {}

  /**
   * Returns the hash of named files as 64 hexadecimal digits; it depends on the order of the map.
   */
  static String of(Map<String, byte[]> files) {
    MessageDigest digest = Sha256.begin();
    files.forEach((name, content) -> {
      digest.update((name + "\n" + content.length + "\n").getBytes(StandardCharsets.UTF_8));
      digest.update(content);
    });
    return HexFormat.of().formatHex(digest.digest());
  }
}
