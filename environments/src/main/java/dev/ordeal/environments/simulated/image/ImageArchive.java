package dev.ordeal.environments.simulated.image;

import dev.ordeal.history.text.Json;
import dev.ordeal.history.text.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads the output of {@code docker save} or an OCI image layout, and verifies its digests. */
record ImageArchive(ArchiveFiles files) {
  static final String OCI_INDEX = "index.json";
  private static final String DOCKER_INDEX = "manifest.json";
  private static final int JSON_BYTES_MAX = 16 << 20;
  private static final int INDEX_DEPTH_MAX = 3;
  private static final Pattern DIGITS = Pattern.compile("[0-9a-f]{64}");

  /**
   * Returns the images; none if this is an archive of something else.
   *
   * @param repository completes the names of an OCI layout, which may be mere tags
   */
  List<SavedImage> images(String repository) throws IOException {
    List<SavedImage> images = new ArrayList<>();
    if (files.has(DOCKER_INDEX)) {
      for (JsonNode each : json(DOCKER_INDEX)) {
        if (each.has("Config")) {
          images.add(
              image(
                  ImageConfig.texts(each.path("RepoTags")),
                  each.path("Config").asString(""),
                  ImageConfig.texts(each.path("Layers"))));
        }
      }
    }
    if (files.has(OCI_INDEX)) {
      for (JsonNode descriptor : json(OCI_INDEX).path("manifests")) {
        collect(descriptor, names(descriptor.path("annotations"), repository), 0, images);
      }
    }
    return images;
  }

  private static List<String> names(JsonNode annotations, String repository) {
    JsonNode full = annotations.path("io.containerd.image.name");
    String reference = annotations.path("org.opencontainers.image.ref.name").asString("latest");
    return full.isString()
        ? List.of(full.asString(""))
        : List.of(reference, repository + ":" + reference);
  }

  /** An index also lists the platforms that were not saved, and attestations. */
  private void collect(
      JsonNode descriptor, List<String> inherited, int depth, List<SavedImage> images)
      throws IOException {
    if (depth > INDEX_DEPTH_MAX
        || !files.has(blob(descriptor))
        || descriptor.at("/platform/os").asString("").equals("unknown")) {
      return;
    }
    List<String> names = new ArrayList<>(inherited);
    names.add("@" + descriptor.path("digest").asString(""));
    JsonNode manifest = json(blob(descriptor));
    for (JsonNode each : manifest.path("manifests")) {
      collect(each, names, depth + 1, images);
    }
    if (files.has(blob(manifest.path("config")))) {
      images.add(
          image(
              names,
              blob(manifest.path("config")),
              manifest.path("layers").valueStream().map(ImageArchive::blob).toList()));
    }
  }

  private static String blob(JsonNode descriptor) {
    return "blobs/" + descriptor.path("digest").asString("none").replace(':', '/');
  }

  private SavedImage image(List<String> names, String config, List<String> layers)
      throws IOException {
    JsonNode read = json(config);
    return new SavedImage(
        Sha256.prefixed(bytes(config)),
        names.stream().map(ImageName::normal).toList(),
        read.path("os").asString("") + "/" + read.path("architecture").asString(""),
        config,
        layers);
  }

  /** Applies the layers of one of the {@link #images}, and returns its configuration. */
  byte[] unpack(SavedImage image, LayerUnpacker unpacker) throws IOException {
    byte[] config = bytes(image.config());
    List<String> digests = ImageConfig.texts(json(image.config()).at("/rootfs/diff_ids"));
    if (!Sha256.prefixed(config).equals(image.digest())
        || digests.size() != image.layers().size()) {
      throw ImageRefusal.damaged("the manifest does not match the configuration");
    }
    for (String layer : image.layers()) {
      if (!files.has(layer) && files.has(OCI_INDEX)) {
        throw new ImageRefusal(
            "the archive lacks the layer "
                + layer
                + ". Docker's containerd store can omit layers that images share: update Docker and pull the image again, or write an archive with 'skopeo copy' and name it in ORDEAL_IMAGES");
      }
    }
    for (int n = 0; n < digests.size(); n++) {
      MessageDigest digest = Sha256.begin();
      try (InputStream file = open(image.layers().get(n));
          InputStream layer = digesting(ArchiveFiles.uncompressed(file), digest)) {
        try {
          unpacker.apply(layer);
        } catch (IOException | IllegalArgumentException e) {
          // Only the digest tells a damaged layer from a full disk.
          verify(layer, digest, digests.get(n));
          throw e;
        }
        verify(layer, digest, digests.get(n));
      }
    }
    return config;
  }

  /**
   * Also digests what is skipped, as padding is by the tar library that Testcontainers 1 brings.
   */
  private static InputStream digesting(InputStream bytes, MessageDigest digest) {
    return new DigestInputStream(bytes, digest) {
      @Override
      public long skip(long count) throws IOException {
        return count <= 0 ? 0 : readNBytes((int) Math.min(count, 8192)).length;
      }
    };
  }

  private static void verify(InputStream rest, MessageDigest digest, String expected)
      throws IOException {
    rest.transferTo(OutputStream.nullOutputStream());
    if (!Sha256.prefixed(digest).equals(expected)) {
      throw ImageRefusal.damaged("a layer does not have its digest " + expected);
    }
  }

  private JsonNode json(String name) throws IOException {
    try {
      return Json.JSON.readTree(bytes(name));
    } catch (JacksonException e) {
      throw ImageRefusal.damaged(name + " is not JSON");
    }
  }

  /** Reads a small file, and verifies it if it is named after its digest. */
  private byte[] bytes(String name) throws IOException {
    try (InputStream in = open(name)) {
      byte[] content = in.readNBytes(JSON_BYTES_MAX);
      Matcher named = DIGITS.matcher(name);
      if (named.find() && !Sha256.prefixed(content).endsWith(named.group())) {
        throw ImageRefusal.damaged(name + " does not have its digest");
      }
      return content;
    }
  }

  private InputStream open(String name) throws IOException {
    if (!files.has(name)) {
      throw ImageRefusal.damaged(name + " is missing");
    }
    return files.open(name);
  }
}
