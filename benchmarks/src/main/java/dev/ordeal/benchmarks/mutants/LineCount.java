package dev.ordeal.benchmarks.mutants;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.IntStream;

/** What the {@link LineCounter} has counted for one edit. */
record LineCount(SourceLine line, long ran, long differed) {
  /** Prepares a folder for counts, and returns the options of each JVM that adds to them. */
  static String javaOptions(Path folder) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", LineCounter.class.getName());
    String name = LineCounter.class.getName().replace('.', '/') + ".class";
    Path agent = folder.resolve("counter.jar");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(agent), manifest);
        InputStream bytes = LineCounter.class.getResourceAsStream("/" + name)) {
      jar.putNextEntry(new JarEntry(name));
      bytes.transferTo(jar);
    }
    return "\"-Xbootclasspath/a:%s\" \"-javaagent:%1$s=%s\"".formatted(agent, newFile(folder));
  }

  static Path newFile(Path folder) throws IOException {
    return Files.write(file(folder), new byte[LineCounter.BYTES]);
  }

  private static Path file(Path folder) {
    return folder.resolve("counts");
  }

  /** Returns the counts of a folder so far, one for each edit. */
  static List<LineCount> read(Mutant mutant, Path folder) throws IOException {
    LongBuffer counts = ByteBuffer.wrap(Files.readAllBytes(file(folder))).asLongBuffer();
    return IntStream.range(0, mutant.edits().size())
        .mapToObj(edit ->
            new LineCount(
                mutant.edits().get(edit).line(), counts.get(2 * edit), counts.get(2 * edit + 1)))
        .toList();
  }

  String words() {
    return "%s:%s ran %s times, and differed %s times"
        .formatted(line.type(), line.number(), ran, differed);
  }
}
