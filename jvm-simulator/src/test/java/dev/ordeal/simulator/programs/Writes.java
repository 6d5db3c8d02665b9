package dev.ordeal.simulator.programs;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Writes files and fsyncs only some of the changes, or prints what has survived. */
public final class Writes {
  private static final int FAR = 300_000;

  private Writes() {}

  /** The first argument says what to do, and the last is the folder for the files. */
  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[arguments.length - 1]);
    Path file = folder.resolve("file");
    switch (arguments[0]) {
      case "random" -> changeAtRandom(file, new Random(Long.parseLong(arguments[1])));
      case "hash" -> System.out.println("found " + Arrays.hashCode(Files.readAllBytes(file)));
      case "names", "names-and-force" -> {
        Files.write(file, letters('a', 1));
        Files.write(folder.resolve("old"), letters('o', 1));
        force(file);
        force(folder.resolve("old"));
        Files.move(Files.write(folder.resolve("new"), letters('b', 2)), file, ATOMIC_MOVE);
        Files.delete(folder.resolve("old"));
        if (arguments[0].equals("names-and-force")) {
          force(folder.resolve("tmp"));
        }
      }
      case "rename-and-force" -> {
        force(Files.write(file, letters('a', 1)));
        force(Files.write(folder.resolve("old"), letters('o', 1)));
        force(Files.write(folder.resolve("log"), letters('l', 1)));
        force(Files.write(folder.resolve("new"), letters('b', 2)));
        Files.move(folder.resolve("new"), file, ATOMIC_MOVE);
        Files.delete(folder.resolve("old"));
        force(Files.write(folder.resolve("log"), letters('l', 1), APPEND));
        force(folder.resolve(arguments[1]));
      }
      case "append" -> {
        force(Files.write(file, letters('a', 10)));
        Files.write(file, letters('b', 10), APPEND);
        Files.write(file, letters('c', 5000), APPEND);
      }
      case "overwrite" -> {
        force(Files.write(file, letters('a', 1500)));
        Files.write(file, letters('b', 1500), WRITE);
      }
      case "show" -> show(folder);
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }

  private static byte[] letters(char letter, int count) {
    byte[] letters = new byte[count];
    Arrays.fill(letters, (byte) letter);
    return letters;
  }

  private static void force(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      channel.force(true);
    }
  }

  /** Prints each file with its runs of letters, as in {@code file=10a5b}. */
  private static void show(Path folder) throws IOException {
    StringJoiner line = new StringJoiner(" ");
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        byte[] content = Files.readAllBytes(file);
        StringBuilder runs = new StringBuilder(file.getFileName() + "=");
        for (int from = 0, to = 1; to <= content.length; to++) {
          if (to == content.length || content[to] != content[from]) {
            runs.append(to - from).append((char) content[from]);
            from = to;
          }
        }
        line.add(runs);
      }
    }
    System.out.println(line);
  }

  /** Prints the hash code of what it forces last. */
  private static void changeAtRandom(Path file, Random random) throws IOException {
    Files.write(file, new byte[0], CREATE, APPEND);
    for (int i = 0; i < 20; i++) {
      change(file, random);
      if (random.nextBoolean()) {
        force(file);
      }
    }
    force(file);
    System.out.println("forced " + Arrays.hashCode(Files.readAllBytes(file)));
    change(file, random);
    change(file, random);
  }

  private static void change(Path file, Random random) throws IOException {
    byte[] data = letters((char) random.nextInt('a', 'z'), 1 + random.nextInt(FAR / 3));
    Path other = Files.write(file.resolveSibling("other"), data);
    int at = random.nextInt(FAR);
    try (RandomAccessFile any = new RandomAccessFile(file.toFile(), "rw");
        FileOutputStream end = new FileOutputStream(file.toFile(), true);
        FileChannel source = FileChannel.open(other, READ)) {
      FileChannel channel = any.getChannel().position(at);
      switch (random.nextInt(15)) {
        case 0 -> any.write(data[0]);
        case 1 -> any.write(data);
        case 2 -> any.writeChars("text");
        case 3 -> any.setLength(at);
        case 4 -> end.write(data[0]);
        case 5 -> end.write(data);
        case 6 -> end.write(data, 0, data.length / 2);
        case 7 -> channel.write(ByteBuffer.wrap(data));
        case 8 -> channel.write(ByteBuffer.wrap(data), at / 2);
        case 9 -> channel.write(new ByteBuffer[] {ByteBuffer.wrap(data), ByteBuffer.wrap(data)});
        case 10 -> channel.truncate(at / 2).write(ByteBuffer.wrap(data), FAR);
        case 11 -> source.transferTo(0, data.length, channel);
        case 12 -> channel.transferFrom(source, 0, data.length);
        case 13 -> Files.write(file, data);
        default -> channel.map(FileChannel.MapMode.READ_WRITE, at, data.length).put(data);
      }
    }
  }
}
