package dev.ordeal.environments.simulated.image;

/** Compares the names of images, which can be written in several ways. */
public final class ImageName {
  private ImageName() {}

  /** Returns whether this is the digest of a configuration, which also names an image. */
  public static boolean isDigest(String name) {
    return name.matches("sha256:[0-9a-f]{64}");
  }

  /** Adds the default tag to a name that has neither a tag nor a digest. */
  public static String withTag(String name) {
    return name.lastIndexOf(':') > name.lastIndexOf('/') ? name : name + ":latest";
  }

  /**
   * Returns a text that is equal for all spellings of a name. It lacks the prefixes that Docker and
   * Podman add; of a name that is pinned to a manifest, only {@code @} and the digest remain.
   */
  public static String normal(String name) {
    return name.contains("@")
        ? name.substring(name.indexOf('@'))
        : withTag(name.replaceFirst("^((index\\.)?docker\\.io/|localhost/)?(library/)?", ""));
  }
}
