package dev.ordeal.simulator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** What a {@link DiskCase} works with: two names in an empty folder, and faults of its disk. */
abstract class DiskUser {
  static final int PAGE = 4096;

  /** A call that returns nothing. */
  interface Step {
    void run() throws Exception;
  }

  final Path folder;

  /** The file that is looked at after the power failure. */
  final Path file;

  final Path other;
  private final List<String> results = new ArrayList<>();

  DiskUser(Path folder) {
    this.folder = folder;
    this.file = folder.resolve("file");
    this.other = folder.resolve("other");
  }

  abstract void fillDisk() throws Exception;

  abstract void setFailing(boolean isFailing) throws Exception;

  /** Notes how a step ends while the device refuses writes. */
  void failing(Step step) throws Exception {
    setFailing(true);
    attempt(step);
    setFailing(false);
  }

  void attempt(Step step) {
    note(() -> {
      step.run();
      return "ok";
    });
  }

  /** Notes what a call returns or throws. */
  void note(Callable<?> call) {
    try {
      results.add(String.valueOf(call.call()));
    } catch (Exception e) {
      results.add(
          e.toString()
              .replaceAll("java\\.[a-z.]+", "")
              .replace(folder + "/", "")
              .replace("No space left on device", "ENOSPC")
              .replace("Input/output error", "EIO"));
    }
  }

  /** Returns the notes, and the file's runs of letters as in {@code 10a5b}; a dot is a zero. */
  String outcome(Path survivors) throws IOException {
    Path survivor = survivors.resolve(file.getFileName());
    List<String> all = new ArrayList<>(results);
    all.add(Files.exists(survivor) ? runs(Files.readAllBytes(survivor)) : "gone");
    return String.join(", ", all);
  }

  private static String runs(byte[] content) {
    StringBuilder runs = new StringBuilder();
    for (int from = 0, to = 1; to <= content.length; to++) {
      if (to == content.length || content[to] != content[from]) {
        runs.append(to - from).append(content[from] == 0 ? '.' : (char) content[from]);
        from = to;
      }
    }
    return runs.isEmpty() ? "empty" : runs.toString();
  }

  static ByteBuffer letters(char letter, int count) {
    return ByteBuffer.wrap(String.valueOf(letter).repeat(count).getBytes(ISO_8859_1));
  }

  static ByteBuffer page(char letter) {
    return letters(letter, PAGE);
  }

  static FileChannel open(Path path) throws IOException {
    return FileChannel.open(path, CREATE, READ, WRITE);
  }

  static void force(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  /** Makes a durable file of the letter o. */
  static FileChannel old(Path path, int size) throws IOException {
    FileChannel channel = open(path);
    // Page by page, or Linux may cache several pages as one and write them together.
    for (int left = size; left > 0; left -= PAGE) {
      channel.write(letters('o', Math.min(left, PAGE)));
    }
    channel.force(true);
    force(path.getParent());
    return channel;
  }
}
