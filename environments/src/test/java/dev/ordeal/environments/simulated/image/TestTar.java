package dev.ordeal.environments.simulated.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.history.text.Json;
import dev.ordeal.history.text.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Writes layers, and archives of images. */
public final class TestTar {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, UTF_8.name());

  public TestTar file(String name, String content) throws IOException {
    return file(name, content.getBytes(UTF_8));
  }

  TestTar file(String name, byte[] content) throws IOException {
    return add(new TarArchiveEntry(name, true), content);
  }

  /** Adds an empty file, or a folder if the name ends with a slash. */
  TestTar owned(String name, int mode, int user) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setMode(mode);
    entry.setIds(user, user + 1);
    return add(entry, new byte[0]);
  }

  TestTar symbolicLink(String name, String target) throws IOException {
    return link(new TarArchiveEntry(name, TarConstants.LF_SYMLINK), target);
  }

  TestTar hardLink(String name, String target) throws IOException {
    return link(new TarArchiveEntry(name, TarConstants.LF_LINK), target);
  }

  private TestTar link(TarArchiveEntry entry, String target) throws IOException {
    entry.setLinkName(target);
    return add(entry, new byte[0]);
  }

  private TestTar add(TarArchiveEntry entry, byte[] content) throws IOException {
    entry.setSize(content.length);
    entry.setModTime(7_000);
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
    return this;
  }

  public byte[] bytes() throws IOException {
    tar.close();
    return bytes.toByteArray();
  }

  /** Returns an image as Docker's classic store saves it. */
  public static byte[] saved(String name, String architecture, byte[]... layers)
      throws IOException {
    TestTar archive = new TestTar();
    List<String> files = new ArrayList<>();
    for (byte[] layer : layers) {
      int first = List.of(layers).indexOf(layer);
      String file = files.size() + "/layer.tar";
      if (first < files.size()) {
        archive.symbolicLink(file, "../" + files.get(first));
      } else {
        archive.file(file, layer);
      }
      files.add(file);
    }
    byte[] config = config(architecture, layers);
    String file = Sha256.digits(Sha256.prefixed(config)) + ".json";
    return archive
        .file(file, config)
        .file(
            "manifest.json",
            json(List.of(Map.of("Config", file, "RepoTags", List.of(name), "Layers", files))))
        .bytes();
  }

  /** Returns the files of an OCI layout for three platforms, of which one was not saved. */
  static Map<String, byte[]> layout(String tag, byte[] layer) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    List<Map<String, Object>> manifests =
        new ArrayList<>(List.of(blob(new TreeMap<>(), new byte[0])));
    for (String architecture : List.of("arm64", "amd64")) {
      manifests.add(
          blob(
              files,
              json(
                  Map.of(
                      "config",
                      blob(files, config(architecture, layer)),
                      "layers",
                      List.of(blob(files, gzip(layer)))))));
    }
    Map<String, Object> index = blob(files, json(Map.of("manifests", manifests)));
    index.put("annotations", Map.of("org.opencontainers.image.ref.name", tag));
    files.put("index.json", json(Map.of("manifests", List.of(index))));
    files.put("oci-layout", json(Map.of("imageLayoutVersion", "1.0.0")));
    return files;
  }

  private static Map<String, Object> blob(Map<String, byte[]> files, byte[] content) {
    files.put("blobs/sha256/" + Sha256.digits(Sha256.prefixed(content)), content);
    return new TreeMap<>(Map.of("digest", Sha256.prefixed(content)));
  }

  private static byte[] config(String architecture, byte[]... layers) throws IOException {
    return """
    {"os": "linux", "architecture": "%s", "config": {"Cmd": ["serve"]}, "rootfs": {"diff_ids": %s}}
    """
        .formatted(
            architecture,
            Json.JSON.writeValueAsString(Stream.of(layers).map(Sha256::prefixed).toList()))
        .getBytes(UTF_8);
  }

  private static byte[] json(Object value) throws IOException {
    return Json.JSON.writeValueAsBytes(value);
  }

  static byte[] gzip(byte[] content) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(content);
    }
    return compressed.toByteArray();
  }
}
