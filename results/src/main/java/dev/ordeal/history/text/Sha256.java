package dev.ordeal.history.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;

/** Computes the SHA-256 of texts in UTF-8, of bytes and of named files. */
public final class Sha256 {
  /** Stands before the digits in the digests of images. */
  public static final String PREFIX = "sha256:";

  private Sha256() {}

  public static byte[] of(String text) {
    return begin().digest(text.getBytes(UTF_8));
  }

  public static String hex(String text) {
    return HexFormat.of().formatHex(of(text));
  }

  /** Returns the hash of named files, which depends on the order of the map. */
  public static String hex(Map<String, byte[]> files) {
    MessageDigest digest = begin();
    files.forEach((name, content) -> {
      digest.update((name + "\n" + content.length + "\n").getBytes(UTF_8));
      digest.update(content);
    });
    return HexFormat.of().formatHex(digest.digest());
  }

  public static String prefixed(byte[] content) {
    MessageDigest digest = begin();
    digest.update(content);
    return prefixed(digest);
  }

  public static String prefixed(MessageDigest digest) {
    return PREFIX + HexFormat.of().formatHex(digest.digest());
  }

  public static String digits(String prefixed) {
    return prefixed.substring(PREFIX.length());
  }

  public static MessageDigest begin() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
