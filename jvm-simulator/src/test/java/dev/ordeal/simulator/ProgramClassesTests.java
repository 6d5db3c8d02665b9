package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.simulator.programs.Echo;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The classes and other files of a program, from folders and jars. */
class ProgramClassesTests {
  private static final String NOTE = "a note.txt";

  @TempDir private Path directory;

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private Path jar(String name, String others, String entry, byte[] content) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    if (others != null) {
      manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, others);
    }
    Path file = directory.resolve(name);
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
      jar.putNextEntry(new JarEntry(entry));
      jar.write(content);
    }
    return file;
  }

  @Test
  void a_jar_brings_those_that_its_manifest_names() throws Exception {
    String echo = Echo.class.getName().replace('.', '/') + ".class";
    try (InputStream in = Echo.class.getClassLoader().getResourceAsStream(echo)) {
      jar("second part.jar", null, echo, in.readAllBytes());
    }
    Path first = jar("first.jar", "missing.jar second%20part.jar", NOTE, text("first"));

    try (ProgramClasses classes = ProgramClasses.of("n1", List.of(first))) {
      assertThat(classes.loadClass(Echo.class.getName()).getClassLoader()).isSameAs(classes);
      assertThatThrownBy(() -> classes.loadClass("org.example.Missing"))
          .isInstanceOf(ClassNotFoundException.class);
    }
  }

  @Test
  void files_are_found_in_the_order_of_the_class_path() throws Exception {
    Path folder = Files.createDirectories(directory.resolve("folder"));
    Files.writeString(folder.resolve(NOTE), "in the folder");
    Path jar = jar("notes.jar", null, NOTE, text("in the jar"));

    try (ProgramClasses classes = ProgramClasses.of("n1", List.of(jar, folder))) {
      assertThat(Collections.list(classes.getResources(NOTE)))
          .extracting(ProgramClassesTests::read)
          .containsExactly("in the jar", "in the folder");
      assertThat(read(classes.getResource(NOTE))).isEqualTo("in the jar");
      assertThat(classes.getResource("missing.txt")).isNull();
    }
  }

  private static String read(URL file) {
    try (InputStream in = file.openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
