package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.simulator.HostedProgram;
import dev.ordeal.simulator.linux.JavaFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/**
 * Finds the real files behind the class path of a {@link JavaStart}. It does the work of Spring
 * Boot's launcher too, since the classes of that launcher's loader could not be kept.
 */
final class ImageClassPath {
  private static final Pattern BOOT_LAUNCHER =
      Pattern.compile("org\\.springframework\\.boot\\.loader\\.(launch\\.)?JarLauncher");
  private static final Pattern BOOT_LIBRARY =
      Pattern.compile("(?m)^- \"(?:BOOT-INF/lib/)?([^\"]+)\"");
  private static final Pattern PACKAGE = Pattern.compile("\\p{javaJavaIdentifierPart}+");

  /** The working folder is often on the class path by accident, and often the root. */
  private static final Pattern SYSTEM_FOLDER =
      Pattern.compile("/(s?bin|dev|etc|lib\\w*|opt|proc|run|sys|tmp|usr|var)");

  private static final int MOST_FOLDERS = 20_000;

  private final JavaStart start;
  private final Map<Path, HostedProgram.Entry> entries = new LinkedHashMap<>();
  private int folders;

  ImageClassPath(JavaStart start) {
    this.start = start;
  }

  HostedProgram program(JavaCommand command) throws IOException {
    for (Path entry : command.classPath()) {
      add(entry);
    }
    String main = command.mainClass();
    if (BOOT_LAUNCHER.matcher(main).matches() && entries.size() == 1) {
      main = addBootFiles(entries.keySet().iterator().next()).orElse(main);
    }
    return new HostedProgram(
        List.copyOf(entries.values()),
        main,
        command.arguments(),
        command.options(),
        command.assertions(),
        start.defaults(command),
        command.properties(),
        start.security());
  }

  private JavaFiles.Found find(Path path) throws IOException {
    return start
        .process()
        .files()
        .find(path.toString())
        .orElseThrow(() -> new NoSuchFileException(path.toString()));
  }

  private void add(Path entry) throws IOException {
    if (!Files.isReadable(entry) || entries.containsKey(entry.toRealPath())) {
      return;
    }
    Path seen = entry.toRealPath();
    if (Files.isDirectory(seen)) {
      SortedMap<Path, JavaFiles.Found> classes = new TreeMap<>();
      collect(seen, seen, classes);
      entries.put(seen, new HostedProgram.Entry(seen, ClassCopies.folder(classes)));
      return;
    }
    try (JarFile jar = new JarFile(seen.toFile(), false)) {
      entries.put(seen, new HostedProgram.Entry(seen, ClassCopies.jar(find(seen))));
      for (Path other : HostedProgram.othersIn(jar.getManifest(), seen)) {
        add(other);
      }
    } catch (ZipException e) {
      // A JVM skips a file that is not a jar.
    }
  }

  private void collect(Path top, Path folder, Map<Path, JavaFiles.Found> classes)
      throws IOException {
    if (++folders > MOST_FOLDERS) {
      throw new IOException(top + " has too many folders");
    }
    for (String name : start.process().files().names(folder.toString())) {
      Path file = folder.resolve(name);
      if (name.endsWith(".class")) {
        classes.put(top.relativize(file), find(file));
      } else if (PACKAGE.matcher(name).matches()
          && !SYSTEM_FOLDER.matcher(file.toString()).matches()) {
        collect(top, file, classes);
      }
    }
  }

  /** Returns the application's main class; empty before Spring Boot 2.3, which has no index. */
  private Optional<String> addBootFiles(Path archive) throws IOException {
    Path top = archive;
    if (!Files.isDirectory(archive)) {
      top = Path.of("/." + archive.getFileName() + "-unpacked");
      start.process().mount(top.toString(), ClassCopies.unpacked(find(archive)));
    }
    Path index = top.resolve("BOOT-INF/classpath.idx");
    if (!Files.exists(index)) {
      return Optional.empty();
    }
    add(top.resolve("BOOT-INF/classes"));
    for (MatchResult line : BOOT_LIBRARY.matcher(Files.readString(index)).results().toList()) {
      add(top.resolve("BOOT-INF/lib/" + line.group(1)));
    }
    try (InputStream manifest = Files.newInputStream(top.resolve(JarFile.MANIFEST_NAME))) {
      return Optional.ofNullable(
          new Manifest(manifest).getMainAttributes().getValue("Start-Class"));
    }
  }
}
