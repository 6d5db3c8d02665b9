package dev.ordeal.simulator;

import dev.ordeal.simulator.linux.Unsimulated;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The files of a class path; classes are kept in memory. Every node loads the same ones again,
 * after each restart and in each trial.
 */
final class ClassFiles {
  /** A class file, with the jar or folder that it comes from. */
  static final class ClassFile {
    private final byte[] bytes;
    private final Place place;

    private ClassFile(byte[] bytes, Place place) {
      this.bytes = bytes;
      this.place = place;
    }

    /** Returns the content, which must not be changed. */
    byte[] bytes() {
      return bytes;
    }

    URL place() {
      return place.url();
    }

    /** Returns the manifest of its jar; null if there is none. */
    Manifest manifest() {
      return place.manifest();
    }
  }

  /** The program finds a place at {@code seen}, which differs from its path only in a container. */
  private record Place(Path path, Path seen, URL url, JarFile jar, Manifest manifest) {}

  /** Larger jars take too long to search for a use of Testcontainers. */
  private static final long SUPPORT_JAR_BYTES_MAX = 256 * 1024;

  /** By class path, for the life of the JVM. Only classes that were asked for take memory. */
  private static final Map<List<Path>, ClassFiles> KNOWN = new ConcurrentHashMap<>();

  private static final Map<List<HostedProgram.Entry>, ClassFiles> OF_CONTAINERS = new HashMap<>();

  private final List<Place> places = new ArrayList<>();
  private final Map<String, Optional<ClassFile>> files = new ConcurrentHashMap<>();

  private final DeferredInitialisers initialisers = new DeferredInitialisers(this::ofProject);
  private final boolean hasTestcontainers;
  private final Map<Path, Boolean> projectJars = new ConcurrentHashMap<>();

  private ClassFiles(List<Path> classPath) {
    Set<Path> known = new HashSet<>();
    for (Path path : classPath) {
      try {
        add(path, known);
      } catch (MalformedURLException e) {
        throw new IllegalArgumentException("not a class path entry: " + path, e);
      } catch (ZipException e) {
        // The JVM skips a file that is no jar, such as a pom. A damaged jar is worth naming.
        if (path.toString().endsWith(".jar")) {
          throw new UncheckedIOException("cannot read " + path, e);
        }
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read " + path, e);
      }
    }
    hasTestcontainers = !resources("org/testcontainers/DockerClientFactory.class").isEmpty();
  }

  /** Adds a folder, or a jar and those that its manifest names. */
  private void add(Path path, Set<Path> known) throws IOException {
    if (!known.add(path)) {
      return;
    }
    URL url = path.toUri().toURL();
    if (Files.isDirectory(path)) {
      places.add(new Place(path, path, url, null, null));
    } else if (Files.isRegularFile(path)) {
      JarFile jar = open(path);
      Manifest manifest = jar.getManifest();
      places.add(new Place(path, path, url, jar, manifest));
      for (Path other : othersIn(manifest, path)) {
        add(other, known);
      }
    }
  }

  static List<Path> othersIn(Manifest manifest, Path jar) {
    List<Path> others = new ArrayList<>();
    if (manifest != null) {
      String text = manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      for (String other : text == null ? new String[0] : text.strip().split("\\s+")) {
        try {
          others.add(Path.of(jar.toUri().resolve(other)));
        } catch (IllegalArgumentException | FileSystemNotFoundException e) {
          // The JDK, too, ignores what is no file.
        }
      }
    }
    return others;
  }

  static ClassFiles of(List<Path> classPath) {
    return KNOWN.computeIfAbsent(List.copyOf(classPath), ClassFiles::new);
  }

  /** Takes exactly these entries: a manifest's paths are those of the container. */
  static ClassFiles ofContainer(List<HostedProgram.Entry> classPath) throws IOException {
    if (!OF_CONTAINERS.containsKey(classPath)) {
      ClassFiles files = new ClassFiles(List.of());
      for (HostedProgram.Entry entry : classPath) {
        JarFile jar = Files.isDirectory(entry.real()) ? null : open(entry.real());
        files.places.add(
            new Place(
                entry.real(),
                entry.seen(),
                urlOf(entry.seen() + (jar == null ? "/" : "")),
                jar,
                jar == null ? null : jar.getManifest()));
      }
      OF_CONTAINERS.put(classPath, files);
    }
    return OF_CONTAINERS.get(classPath);
  }

  /** {@link Path#toUri} would look for the path on the real machine. */
  private static URL urlOf(String path) throws IOException {
    try {
      return new URI("file:/" + encoded(path.replaceFirst("^/+", ""))).toURL();
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  private static JarFile open(Path jar) throws IOException {
    return new JarFile(jar.toFile(), false, ZipFile.OPEN_READ, JarFile.runtimeVersion());
  }

  ClassFiles with(Path more) {
    return of(Stream.concat(places.stream().map(Place::path), Stream.of(more)).toList());
  }

  URL[] urls() {
    return places.stream().map(Place::url).toArray(URL[]::new);
  }

  /** Returns the first file of a class; null if there is none. */
  ClassFile find(String className) {
    return files.computeIfAbsent(className, name -> Unsimulated.get(() -> read(name))).orElse(null);
  }

  /** Returns all files with this name that are no classes, in the order of the class path. */
  List<URL> resources(String name) {
    List<URL> found = new ArrayList<>();
    try {
      for (Place place : places) {

        if (place.jar() == null) {
          if (isWithin(place.seen(), name)) {
            found.add(new URI(place.url() + encoded(name)).toURL());
          }
        } else if (place.jar().getEntry(name) != null) {
          // The fragment chooses the file for this version of Java.
          String version = place.jar().isMultiRelease() ? "#runtime" : "";
          found.add(new URI("jar:" + place.url() + "!/" + encoded(name) + version).toURL());
        }
      }
    } catch (MalformedURLException | URISyntaxException e) {
      throw new IllegalArgumentException("not the name of a resource: " + name, e);
    }
    return found;
  }

  private static boolean isWithin(Path folder, String name) {
    try {
      Path file = folder.resolve(name).normalize();
      return !name.startsWith("/") && file.startsWith(folder.normalize()) && Files.exists(file);
    } catch (InvalidPathException e) {
      return false;
    }
  }

  private static String encoded(String name) throws URISyntaxException {
    return new URI(null, null, "/" + name, null).toASCIIString().substring(1);
  }

  DeferredInitialisers initialisers() {
    return initialisers;
  }

  private Optional<ClassFile> read(String className) {
    String type = className.replace('.', '/');
    return original(type)
        .map(file ->
            mayStartContainers(type, file.place)
                ? new ClassFile(initialisers.rewrite(file.bytes), file.place)
                : file);
  }

  private Optional<byte[]> ofProject(String type) {
    return original(type)
        .filter(file -> mayStartContainers(type, file.place))
        .map(ClassFile::bytes);
  }

  private Optional<ClassFile> original(String type) {
    String name = type + ".class";
    try {
      for (Place place : places) {
        byte[] bytes = place.jar() == null ? inFolder(place, name) : inJar(place.jar(), name);
        if (bytes != null) {
          return Optional.of(new ClassFile(bytes, place));
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read class " + type.replace('/', '.'), e);
    }
  }

  /** A jar may be another module of the project, or a team's library for tests. */
  private boolean mayStartContainers(String type, Place place) {
    return hasTestcontainers
        && !type.startsWith("org/testcontainers/")
        && !type.startsWith("dev/ordeal/")
        && (place.jar() == null
            || projectJars.computeIfAbsent(place.path(), any -> isOfProject(place)));
  }

  private boolean isOfProject(Place place) {
    List<String> classes =
        place.jar().stream()
            .map(ZipEntry::getName)
            .filter(name -> name.endsWith(".class"))
            .toList();
    try {
      if (Files.size(place.path()) <= SUPPORT_JAR_BYTES_MAX) {
        for (String name : classes) {
          if (new String(inJar(place.jar(), name), StandardCharsets.ISO_8859_1)
              .contains("org/testcontainers/")) {
            return true;
          }
        }
      }
      return sharesPackageRoot(classes);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + place.path(), e);
    }
  }

  /**
   * Returns whether a folder of the class path has the first two packages of one of these files.
   */
  private boolean sharesPackageRoot(List<String> classes) {
    return classes.stream()
        .map(name -> name.substring(0, name.indexOf('/', name.indexOf('/') + 1) + 1))
        .filter(root -> !root.isEmpty())
        .distinct()
        .anyMatch(root ->
            places.stream().anyMatch(place -> place.jar() == null && isWithin(place.path(), root)));
  }

  private static byte[] inFolder(Place place, String name) throws IOException {
    Path file = place.path().resolve(name.replace('/', File.separatorChar));
    return Files.isRegularFile(file) ? Files.readAllBytes(file) : null;
  }

  private static byte[] inJar(JarFile jar, String name) throws IOException {
    ZipEntry entry = jar.getEntry(name);
    if (entry == null) {
      return null;
    }
    try (InputStream bytes = jar.getInputStream(entry)) {
      return bytes.readAllBytes();
    }
  }
}
