package dev.ordeal.environments.simulated.image;

import dev.ordeal.environments.EnvironmentException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds images in archives, and unpacks them into a cache. */
public final class SavedArchives {
  private static final String SUFFIX = "\\.(tar|tar\\.gz|tgz|tar\\.zst)$";

  private final ImageCache cache;
  private final Map<ImageSource, List<SavedImage>> contents = new LinkedHashMap<>();

  /** Why archives in the folders cannot be read. That matters only if an image is in no other. */
  private final List<EnvironmentException> unreadable = new ArrayList<>();

  /**
   * Reads which images the archives have.
   *
   * @param places archives, OCI layouts, and folders with archives; the first with an image wins
   * @throws EnvironmentException a refusal if a place is none of these
   */
  public SavedArchives(ImageCache cache, List<Path> places) throws EnvironmentException {
    this.cache = cache;
    for (Path place : places) {
      if (Files.isDirectory(place) && !Files.exists(place.resolve("oci-layout"))) {
        addFolder(place);
      } else if (add(place).isEmpty()) {
        throw EnvironmentException.refusal(
            place + " has no image: expected the whole output of 'docker save', or an OCI layout");
      }
    }
  }

  private void addFolder(Path folder) throws EnvironmentException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file :
          files.filter(each -> each.toString().matches(".*" + SUFFIX)).sorted().toList()) {
        try {
          add(file);
        } catch (EnvironmentException e) {
          unreadable.add(e);
        }
      }
    } catch (IOException e) {
      throw EnvironmentException.refusal("cannot list the archives in " + folder, e);
    }
  }

  private List<SavedImage> add(Path archive) throws EnvironmentException {
    ImageSource source;
    try {
      Path real = archive.toRealPath();
      BasicFileAttributes file =
          Files.readAttributes(
              Files.isDirectory(real) ? real.resolve(ImageArchive.OCI_INDEX) : real,
              BasicFileAttributes.class);
      source =
          new ImageSource(
              archive.toString(),
              real.getFileName().toString().replaceFirst(SUFFIX, ""),
              "%s %s %s %s".formatted(real, file.fileKey(), file.size(), file.lastModifiedTime()),
              scratch -> ArchiveFiles.of(real, scratch));
    } catch (IOException e) {
      throw EnvironmentException.refusal(
          "cannot read " + archive + ": there is no such archive", e);
    }
    contents.put(source, cache.list(source));
    return contents.get(source);
  }

  /** Returns the names of all images, as {@link ImageName#normal} gives them. */
  public List<String> names() {
    return contents.values().stream()
        .flatMap(List::stream)
        .flatMap(image -> image.names().stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the image with this name or digest.
   *
   * @throws EnvironmentException a refusal if it cannot be simulated, or may be in a damaged
   *     archive
   */
  public Optional<CachedImage> find(String name) throws EnvironmentException {
    Predicate<SavedImage> wanted =
        image -> image.digest().equals(name) || image.names().contains(ImageName.normal(name));
    Optional<SavedImage> best =
        SavedImage.best(contents.values().stream().flatMap(List::stream).filter(wanted).toList());
    for (Map.Entry<ImageSource, List<SavedImage>> archive : contents.entrySet()) {
      if (best.filter(archive.getValue()::contains).isPresent()) {
        return Optional.of(cache.load(name, archive.getKey(), wanted));
      }
    }
    if (!unreadable.isEmpty()) {
      throw unreadable.get(0);
    }
    return Optional.empty();
  }
}
