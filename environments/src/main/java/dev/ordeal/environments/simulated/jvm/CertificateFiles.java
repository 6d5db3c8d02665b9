package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.simulated.image.CertificateNames;
import dev.ordeal.simulator.linux.ImageFiles;
import dev.ordeal.simulator.linux.StoredRuns;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the newest certificate of an image or a folder. A JVM reads each of them once. */
final class CertificateFiles {
  private static final int MOST_BYTES = 1 << 20;

  /** A huge mounted folder must not delay every start. */
  private static final int MOST_ENTRIES = 20_000;

  private static final Map<Path, Optional<NewCertificate>> KNOWN = new HashMap<>();

  private CertificateFiles() {}

  static synchronized Optional<NewCertificate> in(ImageFiles image) {
    return KNOWN.computeIfAbsent(
        image.root(),
        root ->
            NewCertificate.newest(
                image.attributes().keySet().stream()
                    .filter(CertificateNames::fit)
                    .flatMap(path -> read(image, path).stream())));
  }

  /** Reads a file whatever its name, or the fitting files of a folder, from the top down. */
  static synchronized Optional<NewCertificate> at(Path source) {
    return KNOWN.computeIfAbsent(source, CertificateFiles::search);
  }

  private static Optional<NewCertificate> search(Path source) {
    List<Path> entries = new ArrayList<>(entries(source));
    for (int n = 0; n < entries.size() && entries.size() < MOST_ENTRIES; n++) {
      Path entry = entries.get(n);
      if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
          && !entry.endsWith(".git")
          && !entry.endsWith("node_modules")
          && !StoredRuns.includes(entry)) {
        entries.addAll(entries(entry));
      }
    }
    return NewCertificate.newest(
        Stream.concat(
                Stream.of(source),
                entries.stream().filter(file -> CertificateNames.fit(file.toString())))
            .flatMap(file ->
                read(file.toString(), file, Instant.ofEpochMilli(file.toFile().lastModified()))
                    .stream()));
  }

  private static List<Path> entries(Path folder) {
    try (Stream<Path> listed = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
      return listed.sorted().toList();
    } catch (IOException | UncheckedIOException unreadableForNodesToo) {
      return List.of();
    }
  }

  private static Optional<NewCertificate> read(ImageFiles image, String path) {
    try {
      Path file = image.root().resolve(path.substring(1));
      return Files.isSymbolicLink(file)
          ? Optional.empty()
          : read(path, file, Instant.ofEpochSecond(image.attributes().get(path).modifiedSeconds()));
    } catch (InvalidPathException notOfThisLocale) {
      return Optional.empty();
    }
  }

  private static Optional<NewCertificate> read(String place, Path file, Instant changed) {
    try {
      return Files.isRegularFile(file) && Files.size(file) > 0 && Files.size(file) <= MOST_BYTES
          ? NewCertificate.in(
              place, Files.readString(file, StandardCharsets.ISO_8859_1), Optional.of(changed))
          : Optional.empty();
    } catch (IOException unreadableForNodesToo) {
      return Optional.empty();
    }
  }
}
