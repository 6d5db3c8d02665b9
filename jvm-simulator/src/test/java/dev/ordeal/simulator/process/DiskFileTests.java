package dev.ordeal.simulator.process;

import static dev.ordeal.simulator.process.FileContent.PAGE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forces of a whole file and of its parts, which overlap each other and the write-back. */
class DiskFileTests {
  private static final int PAGES = 20;

  /** A force that has begun, and the version of each page that it promises. */
  @SuppressWarnings("ArrayRecordComponent") // They are never compared.
  private record Pending(DiskFile.Force force, int[] versions) {}

  @Test
  void no_page_is_older_than_a_force_has_promised(@TempDir Path folder) throws IOException {
    for (int seed = 0; seed < 300; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      DiskFile file = new DiskFile(0, Files.createFile(folder.resolve("file" + seed)));
      try (RandomAccessFile real = new RandomAccessFile(file.link().toFile(), "rw")) {
        int[] promised = writeAndForce(file, real, random);
        if (random.nextBoolean()) {
          file.keepSome(random);
        }
        file.restore(file.onDisk().orElse(FileContent.NOTHING));

        for (int page = 0; page < PAGES; page++) {
          real.seek((long) page * PAGE);
          assertThat(Math.max(0, real.read()))
              .as("page %d with seed %d", page, seed)
              .isGreaterThanOrEqualTo(promised[page]);
        }
      }
    }
  }

  @Test
  void unforced_pages_reach_the_disk_in_any_order(@TempDir Path folder) throws IOException {
    Set<String> outcomes = new TreeSet<>();
    for (int seed = 0; seed < 200; seed++) {
      Path name = Files.writeString(folder.resolve("file" + seed), "o".repeat(2 * PAGE));
      DiskFile file = new DiskFile(0, name);
      file.read().keep();
      Files.writeString(name, "d".repeat(PAGE) + "m".repeat(PAGE), WRITE);
      file.wrote(0, 2 * PAGE);

      file.keepSome(new SplittableRandom(seed));
      file.restore(file.onDisk().orElseThrow());

      outcomes.add(Files.readString(name).substring(PAGE - 1, PAGE + 1));
    }
    assertThat(outcomes).containsExactly("dm", "do", "om", "oo");
  }

  private static int[] writeAndForce(DiskFile file, RandomAccessFile real, SplittableRandom random)
      throws IOException {
    int[] written = new int[PAGES];
    int[] promised = new int[PAGES];
    List<Pending> pending = new ArrayList<>();
    for (int version = 1; version < 40; version++) {
      int page = random.nextInt(PAGES);
      long at = (long) page * PAGE;
      real.seek(at);
      real.write(version);
      written[page] = version;
      file.wrote(at, at + 1);
      file.sample(random);
      int[] one = new int[PAGES];
      one[page] = version;
      switch (random.nextInt(10)) {
        case 0 -> file.writeBack();
        case 1 -> pending.add(new Pending(file.beginForce(0, Long.MAX_VALUE), written.clone()));
        case 2, 3, 4, 5 -> pending.add(new Pending(file.beginForce(at, at + 1), one));
        default -> {}
      }
      if (!pending.isEmpty() && random.nextBoolean()) {
        Pending done = pending.remove(random.nextInt(pending.size()));
        done.force().succeed();
        for (int i = 0; i < PAGES; i++) {
          promised[i] = Math.max(promised[i], done.versions()[i]);
        }
      }
    }
    return promised;
  }
}
