package dev.ordeal.targetapi.maven;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.targetapi.log.Log;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Runs Maven's resolver from the jars inside the artifact {@code resolver}. They stay off the
 * program's class path, where they could replace its own versions of HttpClient, Gson and others.
 * Loads some thousand classes, so {@link MavenArtifacts} avoids it.
 */
final class MavenResolver extends URLClassLoader {
  private static final Log LOG = Log.of(MavenResolver.class);
  private static final String RESOLUTION = "dev.ordeal.resolver.Resolution";
  private static final String FOLDER = "dev/ordeal/resolver/";

  private MavenResolver() {
    super("maven", new URL[0], ClassLoader.getPlatformClassLoader());
  }

  /**
   * Returns the jars of these artifacts and of all that they need at run time.
   *
   * @throws IllegalStateException if an artifact cannot be found, with one line that names it
   */
  static List<Path> resolve(List<String> coordinates, List<String> exclusions) {
    LOG.info("resolving {} with its dependencies", String.join(", ", coordinates));
    return ask(resolution -> resolution.apply(coordinates, exclusions));
  }

  /** Returns the published versions in a range, such as {@code group:artifact:[1.0,2.0]}. */
  @SuppressWarnings("unchecked")
  static List<String> versions(String range) {
    return ask(resolution ->
        (List<String>)
            resolution.getClass().getMethod("versions", String.class).invoke(resolution, range));
  }

  private interface Question<T> {
    T to(BiFunction<List<String>, List<String>, List<Path>> resolution)
        throws ReflectiveOperationException;
  }

  private static <T> T ask(Question<T> question) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (Folder folder = new Folder(Files.createTempDirectory("ordeal-resolver-"));
        MavenResolver loader = new MavenResolver()) {
      for (String listed : new String(read("lib/jars.txt"), UTF_8).split(",", -1)) {
        String name = Path.of(listed).getFileName().toString();
        Path jar = Files.write(folder.path().resolve(name), read("lib/" + name));
        loader.addURL(jar.toUri().toURL());
      }
      thread.setContextClassLoader(loader);
      return question.to(loader.resolution());
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(e.getCause().getMessage(), e);
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException("cannot load Maven's resolver: " + e, e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @SuppressWarnings("unchecked") // The two class loaders share only the types of the JDK.
  private BiFunction<List<String>, List<String>, List<Path>> resolution()
      throws IOException, ReflectiveOperationException {
    byte[] code = read("Resolution.class");
    return (BiFunction<List<String>, List<String>, List<Path>>)
        defineClass(RESOLUTION, code, 0, code.length).getConstructor().newInstance();
  }

  private static byte[] read(String name) throws IOException {
    try (InputStream in = MavenResolver.class.getClassLoader().getResourceAsStream(FOLDER + name)) {
      if (in == null) {
        throw new FileNotFoundException(FOLDER + name);
      }
      return in.readAllBytes();
    }
  }

  /** A temporary folder of files. */
  private record Folder(Path path) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      for (File file : path.toFile().listFiles()) {
        Files.delete(file.toPath());
      }
      Files.delete(path);
    }
  }
}
