package dev.ordeal.compatibility;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** The types of Ordeal that a program can name, and their supertypes, without code. */
final class Signatures {
  private static final String CLASS = ".class";
  private static final Pattern GENERATED = Pattern.compile(".*/Jte[^/]*Generated(\\$.*)?");
  private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

  private final SortedMap<String, TypeSignature> types = new TreeMap<>();

  private Signatures(Map<String, TypeSignature> all) {
    for (TypeSignature type : all.values()) {
      if (isVisible(type, all) && !GENERATED.matcher(type.name()).matches()) {
        addWithSupertypes(type, all);
      }
    }
  }

  private static boolean isVisible(TypeSignature type, Map<String, TypeSignature> all) {
    return type.isPublicOrProtected()
        && type.outer().map(outer -> isVisible(all.get(outer), all)).orElse(true);
  }

  private void addWithSupertypes(TypeSignature type, Map<String, TypeSignature> all) {
    types.put(type.name(), type);
    Stream.concat(type.supertypes().stream(), type.outer().stream())
        .filter(all::containsKey)
        .forEach(name -> addWithSupertypes(all.get(name), all));
  }

  /** Reads the classes below {@code dev.ordeal} from jars and directories. */
  static Signatures of(List<Path> classPath) {
    Map<String, TypeSignature> all = new TreeMap<>();
    try {
      for (Path entry : classPath) {
        if (Files.isDirectory(entry)) {
          read(entry, all);
        } else {
          try (FileSystem jar = FileSystems.newFileSystem(entry)) {
            read(jar.getPath("/"), all);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Signatures(all);
  }

  private static void read(Path root, Map<String, TypeSignature> all) throws IOException {
    try (Stream<Path> files = Files.walk(root.resolve("dev/ordeal"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(CLASS)).toList()) {
        TypeSignature type = new TypeSignature(Files.readAllBytes(file));
        all.putIfAbsent(type.name(), type);
      }
    }
  }

  /** Reads what {@link #jar} returned. */
  static Signatures ofJar(InputStream jar) throws IOException {
    Map<String, TypeSignature> all = new TreeMap<>();
    try (ZipInputStream entries = new ZipInputStream(jar)) {
      while (entries.getNextEntry() != null) {
        TypeSignature type = new TypeSignature(entries.readAllBytes());
        all.put(type.name(), type);
      }
    }
    return new Signatures(all);
  }

  /** Returns the same bytes for the same signatures; uncompressed, to be compressed as a whole. */
  byte[] jar() throws IOException {
    ByteArrayOutputStream jar = new ByteArrayOutputStream();
    try (ZipOutputStream entries = new ZipOutputStream(jar)) {
      for (TypeSignature type : types.values()) {
        byte[] bytes = type.classFile();
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        ZipEntry entry = new ZipEntry(type.name() + CLASS);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(bytes.length);
        entry.setCrc(checksum.getValue());
        entry.setTimeLocal(TIME);
        entries.putNextEntry(entry);
        entries.write(bytes);
      }
    }
    return jar.toByteArray();
  }

  /** Returns what a release offers: its API, and the types that earlier releases offered. */
  Signatures offered(Signatures earlier, Predicate<String> isApi) {
    Set<String> hidden =
        types.keySet().stream()
            .filter(name -> isVisible(name) && !earlier.isVisible(name) && !isApi.test(name))
            .collect(Collectors.toSet());
    Map<String, TypeSignature> all = new TreeMap<>();
    types.forEach((name, type) -> all.put(name, type.hiding(hidden)));
    return new Signatures(all);
  }

  Collection<TypeSignature> all() {
    return types.values();
  }

  Optional<TypeSignature> find(String name) {
    return Optional.ofNullable(types.get(name));
  }

  /** Returns whether a program can name the type. */
  boolean isVisible(String name) {
    return find(name).filter(type -> isVisible(type, types)).isPresent();
  }
}
