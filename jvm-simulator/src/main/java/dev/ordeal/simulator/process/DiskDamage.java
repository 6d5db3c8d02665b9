package dev.ordeal.simulator.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/**
 * Changes what programs have stored on a disk that keeps track of forced data. Call it only while
 * none of them runs.
 */
public final class DiskDamage {
  /** So a truncation takes at most 4 KiB of data, and often only a part of the last record. */
  private static final int TAIL_DOUBLINGS = 12;

  /** How much more often a file is drawn that a program has found worth an fsync. */
  private static final int LOTS_OF_FORCED = 4;

  /** What happens to a file. */
  public enum Kind {
    FLIP,
    TRUNCATE,
    OLDER
  }

  /**
   * Where a program keeps its data, by real paths.
   *
   * @param data folders in which every written file is data; elsewhere only forced ones are
   * @param spared files and folders that are never damaged
   */
  public record Places(List<Path> data, List<Path> spared) {}

  private interface Repair {
    /** Returns the content without the damage; empty if a program has built on the damaged one. */
    Optional<FileContent> of(FileContent present) throws IOException;
  }

  /** The damage to one file. */
  public final class Damage {
    private final DiskFile file;
    private final FileContent content;
    private final String words;
    private final Repair repair;

    private Damage(DiskFile file, FileContent content, String words, Repair repair) {
      this.file = file;
      this.content = content;
      this.words = words;
      this.repair = repair;
    }

    /** Takes it back, unless that would be a new damage; returns whether it did. */
    public boolean undo() {
      try {
        Optional<FileContent> whole =
            files.all().containsValue(file) ? repair.of(file.read().content()) : Optional.empty();
        if (whole.isPresent()) {
          disk.commit();
          file.replace(whole.get());
        }
        return whole.isPresent();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot repair a file of a simulated disk", e);
      }
    }

    @Override
    public String toString() {
      return words;
    }
  }

  private final HostDisk disk;
  private final DiskFiles files;
  private final Set<Path> foreign = new HashSet<>();

  DiskDamage(HostDisk disk, DiskFiles files) {
    this.disk = disk;
    this.files = files;
  }

  /** Remembers earlier contents for {@link Kind#OLDER}. Call this before any program starts. */
  public void keepVersions() {
    files.keepVersions();
  }

  /** Never damages the file with this real path, which is a copy of an image's or the user's. */
  public void spare(Path file) {
    foreign.add(file);
  }

  /** Damages one file that a program has written; empty if none is fit for that. */
  public Optional<Damage> inflict(Kind kind, Places places, SplittableRandom random) {
    try {
      Map<Path, DiskFile> all = files.all();
      List<Path> lots = new ArrayList<>();
      all.forEach((path, file) -> lots.addAll(Collections.nCopies(lots(path, file, places), path)));
      while (!lots.isEmpty()) {
        Path path = lots.get(random.nextInt(lots.size()));
        Optional<Damage> damage =
            draw(kind, disk.directory().relativize(path), all.get(path), random);
        if (damage.isPresent()) {
          disk.commit();
          all.get(path).replace(damage.get().content);
          return damage;
        }
        lots.removeIf(path::equals);
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot damage a file of a simulated disk", e);
    }
  }

  private int lots(Path path, DiskFile file, Places places) {
    if (!file.isWritten()
        || !Files.isWritable(path)
        || foreign.contains(path)
        || places.spared().stream().anyMatch(path::startsWith)) {
      return 0;
    }
    if (file.isForced()) {
      return LOTS_OF_FORCED;
    }
    return places.data().stream().anyMatch(path::startsWith) ? 1 : 0;
  }

  private Optional<Damage> draw(Kind kind, Path name, DiskFile file, SplittableRandom random)
      throws IOException {
    FileContent whole = file.read().content();
    long used = whole.usedSize();
    if (used == 0) {
      return Optional.empty();
    }
    return switch (kind) {
      case FLIP -> Optional.of(flip(name, file, whole, random));
      case TRUNCATE -> {
        long lost = 1 + random.nextLong(Math.min(used, 1L << random.nextInt(TAIL_DOUBLINGS + 1)));
        yield Optional.of(
            loss(
                file,
                whole.cutTo(used - lost),
                "%s is cut from %s to %s bytes".formatted(name, whole.size(), used - lost)));
      }
      case OLDER -> {
        List<FileContent> older =
            file.versions().stream()
                .filter(each -> each.size() > 0 && !each.isSame(whole))
                .toList();
        yield older.isEmpty()
            ? Optional.empty()
            : Optional.of(
                loss(
                    file,
                    older.get(random.nextInt(older.size())),
                    name + " has an earlier content"));
      }
    };
  }

  private Damage flip(Path name, DiskFile file, FileContent whole, SplittableRandom random) {
    long used = whole.usedSize();
    // Zeros are mostly unused space.
    long position =
        LongStream.range(random.nextLong(used), used)
            .filter(at -> whole.at(at) != 0)
            .findFirst()
            .orElseThrow();
    int bit = random.nextInt(Byte.SIZE);
    FileContent flipped = whole.flipped(position, bit);
    long from = position - position % FileContent.PAGE;
    long to = Math.min(used, from + FileContent.PAGE);
    return new Damage(
        file,
        flipped,
        "bit %s of byte %s of %s is flipped".formatted(bit, position, name),
        present ->
            present.size() >= to
                    && LongStream.range(from, to).allMatch(at -> present.at(at) == flipped.at(at))
                ? Optional.of(present.flipped(position, bit))
                : Optional.empty());
  }

  private Damage loss(DiskFile file, FileContent rest, String words) throws IOException {
    FileContent whole = file.read().content();
    List<DiskFile> known = List.copyOf(files.all().values());
    // A new file may continue a log where the damaged one ends.
    return new Damage(
        file,
        rest,
        words,
        present ->
            present.isSame(rest)
                    && files.all().values().stream()
                        .filter(DiskFile::isForced)
                        .allMatch(known::contains)
                ? Optional.of(whole)
                : Optional.empty());
  }
}
