package org.example.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.ClassPath;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/** Compiles the source file of a {@link Server} against its libraries, and loads it with them. */
final class Sources {
  private static final String NEEDS = "// needs ";
  private static final String USES = "// uses ";

  /** The source file compiled with every server, since nodes have no other test classes. */
  private static final String SHARED = "Items";

  private Sources() {}

  static String text(String name) throws IOException {
    try (InputStream file = Sources.class.getResourceAsStream(name + ".java")) {
      return new String(file.readAllBytes(), UTF_8);
    }
  }

  static Server load(String name) throws IOException, ReflectiveOperationException {
    String text = text(name);
    ClassPath libraries = ClassPath.maven(named(text, NEEDS).toArray(new String[0]));
    List<String> files = new ArrayList<>(List.of(name, SHARED));
    files.addAll(named(text, USES));
    Path tests = libraries.withClassesOf(Sources.class).files().get(0);
    int version = 0;
    for (String each : files) {
      version = 31 * version + text(each).hashCode();
    }
    Path classes = tests.resolveSibling("servers").resolve(name + Integer.toHexString(version));
    if (!Files.exists(classes.resolve("servers").resolve(name + ".class"))) {
      compile(files, libraries, classes);
    }
    ClassPath all = libraries.withFiles(classes);
    Class<?> type = new Apart(all.entries()).loadClass("servers." + name);
    Server server = (Server) type.getConstructor().newInstance();
    server.setClassPath(all);
    return server;
  }

  private static List<String> named(String text, String prefix) {
    return text.lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  private static void compile(List<String> files, ClassPath libraries, Path to) throws IOException {
    List<String> path = new ArrayList<>();
    libraries.entries().forEach(jar -> path.add(jar.toString()));
    path.add(System.getProperty("java.class.path"));
    List<String> arguments =
        new ArrayList<>(List.of("-nowarn", "-proc:none", "-parameters", "-d", to.toString()));
    arguments.addAll(List.of("-cp", String.join(File.pathSeparator, path)));
    for (String each : files) {
      Path file = Files.createDirectories(to).resolve(each + ".java");
      arguments.add(Files.writeString(file, text(each)).toString());
    }
    String[] words = arguments.toArray(new String[0]);
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, words) != 0) {
      throw new IOException("cannot compile " + files);
    }
  }

  /** Sees Ordeal and this package, but none of their libraries. */
  private static final class Apart extends URLClassLoader {
    Apart(List<Path> classPath) throws IOException {
      super(new URL[0], ClassLoader.getPlatformClassLoader());
      for (Path entry : classPath) {
        addURL(entry.toUri().toURL());
      }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      return name.startsWith("dev.ordeal.") || name.startsWith("org.example.")
          ? Sources.class.getClassLoader().loadClass(name)
          : super.findClass(name);
    }
  }
}
