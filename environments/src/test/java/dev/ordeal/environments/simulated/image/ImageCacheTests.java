package dev.ordeal.environments.simulated.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.history.text.Sha256;
import dev.ordeal.simulator.linux.ImageFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageCacheTests {
  @TempDir Path folder;

  private ImageCache cache() {
    return new ImageCache(folder.resolve("cache"));
  }

  private CachedImage load(byte[] archive) throws Exception {
    Path file = Files.write(Files.createTempFile(folder, "app", ".tar"), archive);
    return new SavedArchives(cache(), List.of(file)).find("app").orElseThrow();
  }

  private static byte[] image(TestTar... layers) throws IOException {
    byte[][] bytes = new byte[layers.length][];
    for (int n = 0; n < layers.length; n++) {
      bytes[n] = layers[n].bytes();
    }
    return TestTar.saved("app:latest", "amd64", bytes);
  }

  private void assertRefused(byte[] archive, String words) {
    assertThatThrownBy(() -> load(archive))
        .hasMessageContaining(words)
        .hasMessageNotContaining("\n")
        .isInstanceOfSatisfying(
            EnvironmentException.class,
            e -> assertThat(e.kind()).isEqualTo(EnvironmentException.Kind.REFUSED));
    assertThat(folder.resolve("cache")).isEmptyDirectory();
  }

  @Test
  void whiteouts_and_opaque_folders_hide_only_what_lower_layers_wrote() throws Exception {
    ImageFiles files =
        load(image(
                new TestTar()
                    .file("gone/a", "")
                    .file("gone.txt", "")
                    .file("o/old", "")
                    .file("o/d/old", "")
                    .file("file/was-folder", ""),
                new TestTar()
                    .file(".wh.gone", "")
                    .file("o/d/early", "")
                    .file("o/.wh..wh..opq", "")
                    .file("o/late", "")
                    .file("o/.wh.late", "")
                    .file("file", "")
                    .file(".wh...", "")))
            .files();

    assertThat(files.attributes())
        .containsOnlyKeys("/", "/gone.txt", "/o", "/o/d", "/o/d/early", "/o/late", "/file");
    try (Stream<Path> real = Files.walk(files.root())) {
      assertThat(real.map(each -> "/" + files.root().relativize(each)))
          .hasSameElementsAs(files.attributes().keySet());
    }
  }

  @Test
  void links_are_resolved_within_the_image() throws Exception {
    Path root =
        load(image(
                new TestTar()
                    .file("run/a", "old")
                    .symbolicLink("var/run", "/run")
                    .symbolicLink("var/up", "../var/run")
                    .hardLink("b", "run/a")
                    .hardLink("c", "./b"),
                new TestTar()
                    .file("var/up/a", "new")
                    .file("Főtanúsítvány", "certificate")
                    .symbolicLink("pem", "Főtanúsítvány")))
            .files()
            .root();

    assertThat(root.resolve("run/a")).hasContent("new");
    assertThat(root.resolve("b")).hasContent("old");
    assertThat(Files.isSameFile(root.resolve("b"), root.resolve("c"))).isTrue();
    assertThat(Files.readSymbolicLink(root.resolve("var/run"))).hasToString("/run");
    assertThat(root.resolve("pem")).hasContent("certificate");
  }

  @Test
  void owners_and_modes_are_kept_beside_files_that_the_user_can_read() throws Exception {
    ImageFiles files =
        load(image(new TestTar().owned("d/", 0, 5).owned("d/su", 04001, 999))).files();

    assertThat(files.attributes())
        .containsEntry("/d", new ImageFiles.Attributes(0, 5, 6, 7))
        .containsEntry("/d/su", new ImageFiles.Attributes(04001, 999, 1000, 7));
    assertThat(Files.getAttribute(files.root().resolve("d/su"), "unix:mode")).isEqualTo(0100755);
  }

  @Test
  void a_layer_may_occur_twice() throws Exception {
    byte[] twice = new TestTar().file("a", "1").bytes();

    CachedImage image =
        load(TestTar.saved("app", "amd64", twice, new TestTar().file("a", "2").bytes(), twice));

    assertThat(image.files().root().resolve("a")).hasContent("1");
  }

  @Test
  void every_form_of_an_image_has_the_same_digest() throws Exception {
    byte[] layer = new TestTar().file("a", "1").bytes();
    byte[] saved = TestTar.saved("localhost/app:2", "amd64", layer);
    TestTar layout = new TestTar();
    Files.createDirectories(folder.resolve("app/blobs/sha256"));
    for (Map.Entry<String, byte[]> file : TestTar.layout("2", layer).entrySet()) {
      layout.file("./" + file.getKey(), file.getValue());
      Files.write(folder.resolve("app").resolve(file.getKey()), file.getValue());
    }
    byte[] packed = layout.bytes();
    String indexId = Sha256.prefixed(packed);
    CachedImage ofEngine = cache().load("app", indexId, () -> new ByteArrayInputStream(packed));

    for (Path form :
        List.of(
            folder.resolve("app"),
            Files.write(folder.resolve("app.tar"), packed),
            Files.write(folder.resolve("a.tar"), saved),
            Files.write(folder.resolve("a.tgz"), TestTar.gzip(saved)))) {
      SavedArchives archives =
          new SavedArchives(new ImageCache(Path.of(form + "-cache")), List.of(form));
      CachedImage image = archives.find("library/app:2").orElseThrow();

      assertThat(image.digest()).isEqualTo(ofEngine.digest());
      assertThat(image.files().root().resolve("a")).hasContent("1");
      assertThat(archives.find(image.digest())).contains(image);
      assertThat(archives.find("app")).isEmpty();
    }
    assertThat(cache().find(ofEngine.digest())).contains(ofEngine);
    assertThat(cache().load("app", indexId, InputStream::nullInputStream)).isEqualTo(ofEngine);
  }

  @Test
  void a_path_that_leads_outside_is_refused() throws Exception {
    Path own = Files.writeString(folder.resolve("own"), "mine");
    for (TestTar layer :
        List.of(
            new TestTar().file("../../../../own", "theirs"),
            new TestTar().symbolicLink("a", folder.toString()).file("a/own", "theirs"),
            new TestTar().symbolicLink("a", "../../../..").file("a/.wh.own", ""),
            new TestTar().symbolicLink("a", "a").file("a/two\nlines", ""),
            new TestTar().hardLink("a", own.toString()),
            new TestTar().hardLink("a", "../../../../own"))) {
      assertRefused(image(layer), "leads outside the image");
    }
    load(image(new TestTar().symbolicLink("a", own.toString()).file("a", "replaces the link")));

    assertThat(own).hasContent("mine");
  }

  @Test
  void a_damaged_archive_is_refused() throws Exception {
    byte[] whole = image(new TestTar().owned("b", 0654, 0).file("a", "content"));
    String text = new String(whole, StandardCharsets.ISO_8859_1);
    for (String part : List.of("content", "0000654", "serve", "[{", "0/layer.tar\"")) {
      byte[] changed = whole.clone();
      changed[text.indexOf(part)] = 'x';
      assertRefused(changed, "the archive is damaged");
    }
    assertRefused(Arrays.copyOf(whole, 1000), "the archive is damaged");
    assertRefused(Arrays.copyOf(TestTar.gzip(whole), 100), "the archive is damaged");
    assertRefused(new byte[0], "has no image");
  }

  @Test
  void another_processor_is_refused() throws Exception {
    assertRefused(TestTar.saved("app", "arm64"), "it is for linux/arm64");
  }

  @Test
  void what_an_interrupted_command_has_left_is_removed() throws Exception {
    Path left = Files.createDirectories(folder.resolve("cache/scratch-1/image"));

    load(image());

    assertThat(left.getParent()).doesNotExist();
  }

  @Test
  void a_missing_layer_names_the_store_that_omits_them() throws Exception {
    byte[] layer = new TestTar().file("a", "1").bytes();
    TestTar archive = new TestTar();
    for (Map.Entry<String, byte[]> file : TestTar.layout("app", layer).entrySet()) {
      if (!Arrays.equals(file.getValue(), TestTar.gzip(layer))) {
        archive.file(file.getKey(), file.getValue());
      }
    }

    assertRefused(archive.bytes(), "containerd store");
  }

  @Test
  @Tag("images")
  void zstd_is_read_in_several_frames_unless_it_is_cut_off() throws Exception {
    String frame = "28b52ffd0458750000306c617965722001006797be1401b62e6463";
    byte[] frames = HexFormat.of().parseHex("502a4d180100000000" + frame + frame);

    assertThat(ArchiveFiles.uncompressed(new ByteArrayInputStream(frames)))
        .hasContent("layer ".repeat(2000));
    assertRefused(
        TestTar.saved("app", "amd64", HexFormat.of().parseHex("28b52ffd00")), "damaged (zstd");
  }

  @Test
  void a_damaged_archive_in_a_folder_matters_only_if_no_other_has_the_image() throws Exception {
    Files.writeString(folder.resolve("a.tar"), "x".repeat(2000));
    Files.write(folder.resolve("b.tar"), image());
    SavedArchives archives = new SavedArchives(cache(), List.of(folder));

    assertThat(archives.find("app")).isPresent();
    assertThatThrownBy(() -> archives.find("other")).hasMessageContaining("a.tar");
  }

  @Test
  void of_two_commands_that_unpack_an_image_the_slower_uses_the_result_of_the_other()
      throws Exception {
    byte[] archive = image(new TestTar().file("a", "1"));
    ImageSource source =
        new ImageSource(
            "", "", "", scratch -> ArchiveFiles.of(new ByteArrayInputStream(archive), scratch));
    try (Unpacking slower = new Unpacking(source, folder)) {
      SavedImage image = slower.images(folder.resolve("listing")).get(0);
      Path root = load(archive).files().root();
      Object inode = Files.getAttribute(root.resolve("a"), "unix:ino");

      Path written = slower.newEntry();
      slower.unpack(image, written);
      Unpacking.publish(written, root.getParent());

      assertThat(Files.getAttribute(root.resolve("a"), "unix:ino")).isEqualTo(inode);
    }
  }

  @Test
  void the_cache_is_emptied_only_when_no_command_uses_it() throws Exception {
    Path own =
        Files.write(
            folder.resolve("app.tar"), image(new TestTar().symbolicLink("ü", folder.toString())));
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin/java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            OtherCommand.class.getName(),
            folder.toString());
    builder.environment().put("LC_ALL", "C");
    Process other = builder.start();
    try {
      assertThat(other.inputReader(StandardCharsets.UTF_8).readLine()).startsWith("sha256:");
      assertThat(cache().empty()).isEqualTo(ImageCache.Emptying.IN_USE);
    } finally {
      other.destroyForcibly().waitFor();
    }

    assertThat(cache().empty()).isEqualTo(ImageCache.Emptying.DONE);
    assertThat(cache().empty()).isEqualTo(ImageCache.Emptying.WAS_EMPTY);
    assertThat(own).exists();
  }

  /** Uses an image until its input ends. */
  static final class OtherCommand {
    private OtherCommand() {}

    public static void main(String[] arguments) throws Exception {
      SavedArchives archives =
          new SavedArchives(
              new ImageCache(Path.of(arguments[0], "cache")), List.of(Path.of(arguments[0])));
      do {
        System.out.println(archives.find("app").orElseThrow().digest());
      } while (System.in.read() >= 0);
    }
  }

  @Test
  void an_index_has_all_attributes_and_the_certificates() throws Exception {
    CachedImage image =
        load(
            image(
                new TestTar().file("tls/ca.pem", "small"),
                new TestTar().file("tls/CA.pem", "large").file("server", "code")));
    Path written = Files.createDirectory(folder.resolve("index"));
    Unpacking.writeIndex(image.files(), written);

    ImageFiles index = Unpacking.read(image.digest(), written).files();
    assertThat(index.attributes()).isEqualTo(image.files().attributes());
    assertThat(Files.readString(index.root().resolve("tls/ca.pem"))).isEqualTo("small");
    assertThat(Files.readString(index.root().resolve("tls/CA.pem"))).isEqualTo("large");
    assertThat(index.root().resolve("server")).doesNotExist();
  }
}
