package dev.ordeal.simulator.programs;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Forces files in all ways that the JDK has, or does what the first argument says. */
@SuppressWarnings("restricted")
public final class Disk {
  private static final ByteBuffer DATA = ByteBuffer.wrap(new byte[1]).asReadOnlyBuffer();

  private static final int PAGE = 4096;

  private Disk() {}

  /** The last argument is the folder for the files. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[1]);
    switch (arguments[0]) {
      case "force" -> {
        writeThrough(folder);
        forceMapped(folder.resolve("mapped"));
        forceAsynchronous(folder.resolve("asynchronous"));
        Files.write(folder.resolve("cached"), new byte[1]);
        System.out.println("wrote");
      }
      case "replace" -> replace(folder.resolve("file"), folder.resolve("new"));
      case "native" -> {
        try {
          System.load("/nowhere/librocksdbjni.so");
        } catch (UnsatisfiedLinkError e) {
          System.out.println("not found");
        }
      }
      case "size" -> System.out.println("size " + Files.size(folder.resolve("file")));
      case "lock" -> lock(folder.resolve("lock"));
      case "lock-asynchronously" -> {
        AsynchronousFileChannel channel =
            AsynchronousFileChannel.open(folder.resolve("lock"), CREATE, WRITE);
        System.out.println(
            "locked "
                + (channel.tryLock(0, 1, false).isValid()
                    && channel.lock(1, 1, false).get().isValid()));
        Thread.sleep(60_000);
        channel.close();
      }
      case "log" -> {
        for (int i = 0; i < 100; i++) {
          Files.write(folder.resolve("file"), new byte[1], CREATE, APPEND);
          Thread.sleep(1000);
        }
      }
      case "outside" ->
          System.out.println(
              "size " + Files.size(Files.write(folder.resolveSibling("outside"), new byte[1])));
      case "through" -> {
        writeThrough(folder);
        System.out.println("wrote");
      }
      case "interrupt" -> interruptForce(folder.resolve("file"));
      case "pages" -> appendPages(folder.resolve("pages"));
      case "rewrite" -> rewrite(folder.resolve("pages"));
      case "content" -> printPages(folder.resolve("pages"));
      case "list" -> {
        try (Stream<Path> files = Files.list(folder)) {
          System.out.println(files.map(Path::getFileName).toList());
        }
        System.out.println(List.of(folder.toFile().list()));
      }
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }

  private static void writeThrough(Path folder) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(folder.resolve("rwd").toFile(), "rwd")) {
      file.write(1);
    }
    try (FileChannel file = FileChannel.open(folder.resolve("dsync"), CREATE, WRITE, DSYNC)) {
      file.write(DATA.duplicate());
    }
  }

  private static void forceMapped(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
      MappedByteBuffer mapped = channel.map(FileChannel.MapMode.READ_WRITE, 0, 10);
      mapped.put(0, (byte) 1);
      mapped.force();
    }
  }

  private static void forceAsynchronous(Path file) throws Exception {
    try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(file, CREATE, WRITE)) {
      channel.write(DATA.duplicate(), 0).get();
      channel.force(true);
    }
  }

  /** Replaces a file that was forced by one that was not. */
  private static void replace(Path file, Path replacement) throws IOException {
    try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
      channel.write(DATA.duplicate());
      channel.force(true);
    }
    Files.write(replacement, new byte[2]);
    Files.move(replacement, file, StandardCopyOption.REPLACE_EXISTING);
  }

  private static void interruptForce(Path file) throws IOException {
    CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)
        .execute(Thread.currentThread()::interrupt);
    try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
      channel.force(true);
    } catch (ClosedByInterruptException e) {
      System.out.println("closed by the interrupt");
    }
  }

  private static void rewrite(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, WRITE)) {
      channel.write(ByteBuffer.wrap(Files.readAllBytes(file)), 0);
      channel.force(true);
    }
  }

  /** Appends and forces a page every 100 ms, and prints what goes wrong. */
  private static void appendPages(Path file) throws Exception {
    try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
      for (byte page = 1; page <= 3; page++) {
        Thread.sleep(100);
        byte[] content = new byte[PAGE];
        Arrays.fill(content, page);
        long before = System.nanoTime();
        try {
          channel.write(ByteBuffer.wrap(content), (page - 1L) * PAGE);
          channel.force(true);
          boolean isSlow = System.nanoTime() - before > 100_000_000;
          System.out.println("page " + page + " forced" + (isSlow ? " slowly" : ""));
        } catch (IOException e) {
          System.out.println("page " + page + ": " + e.getMessage());
        }
      }
    }
  }

  private static void printPages(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    StringBuilder pages = new StringBuilder("pages");
    for (int start = 0; start < content.length; start += PAGE) {
      pages.append(' ').append(content[start]);
    }
    System.out.println(pages);
  }

  private static void lock(Path file) throws Exception {
    try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
      System.out.println("locked " + channel.tryLock(0, Long.MAX_VALUE, false).isValid());
      Thread.sleep(60_000);
    } catch (OverlappingFileLockException e) {
      System.out.println(e);
    }
  }
}
