package dev.ordeal.simulator.programs;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/** Does something to a file every second, and prints which time stamp it has then. */
public final class Stamps {
  private static final long BEGINNING = 1_767_225_600_000L;

  private final Path folder;
  private final Path path;
  private final File file;
  private Path watched;
  private int second;

  private Stamps(Path folder) {
    this.folder = folder;
    this.path = folder.resolve("file");
    this.file = path.toFile();
    this.watched = path;
  }

  @FunctionalInterface
  private interface Action {
    void run() throws Exception;
  }

  /** The first argument names the test case, and the last one the folder for its files. */
  public static void main(String[] arguments) throws Exception {
    Stamps stamps = new Stamps(Path.of(arguments[1]));
    switch (arguments[0]) {
      case "streams" -> stamps.changeByStreams();
      case "channels" -> stamps.changeByChannels();
      case "names" -> stamps.changeNames();
      case "folder" -> stamps.changeFolder();
      case "set" -> stamps.setTimes();
      case "all" -> stamps.showAll();
      case "delete" -> {
        stamps.then("create", () -> stamps.write(false));
        Files.delete(stamps.path);
      }
      case "show" -> stamps.show("file");
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }

  /** Does something a second after the last time, and looks later. */
  private void then(String what, Action action) throws Exception {
    second++;
    Thread.sleep(Math.max(0, BEGINNING + second * 1_000L - System.currentTimeMillis()));
    action.run();
    Thread.sleep(500);
    show(second + " " + what);
  }

  private void show(String what) {
    System.out.println(what + ": " + seconds(watched.toFile().lastModified()));
  }

  private static double seconds(long millis) {
    return (millis - BEGINNING) / 1_000.0;
  }

  private static double seconds(FileTime time) {
    return seconds(time.toMillis());
  }

  private void changeByStreams() throws Exception {
    then("create", () -> write(false));
    then("append", () -> write(true));
    then("only open", () -> new FileOutputStream(file, true).close());
    then("empty", () -> new FileOutputStream(file).close());
    try (RandomAccessFile random = new RandomAccessFile(file, "rw")) {
      then("write anywhere", () -> random.write(1));
      then("lengthen", () -> random.setLength(100));
      then("only read", random::read);
    }
  }

  private void write(boolean appends) throws IOException {
    try (FileOutputStream out = new FileOutputStream(file, appends)) {
      out.write(1);
    }
  }

  private void changeByChannels() throws Exception {
    ByteBuffer data = ByteBuffer.wrap(new byte[10]).asReadOnlyBuffer();
    then("create", () -> Files.write(path, new byte[10]));
    try (FileChannel channel = FileChannel.open(path, READ, WRITE)) {
      then("write", () -> channel.write(data.duplicate()));
      then("write anywhere", () -> channel.write(data.duplicate(), 5));
      then("gather", () -> channel.write(new ByteBuffer[] {data.duplicate()}));
      then("truncate", () -> channel.truncate(9));
      MappedByteBuffer mapped = channel.map(FileChannel.MapMode.READ_WRITE, 0, 9);
      then("map", () -> mapped.put(0, (byte) 1));
      then("force", mapped::force);
      Path other = Files.write(folder.resolve("other"), new byte[10]);
      try (FileChannel from = FileChannel.open(other, READ)) {
        then("transfer to", () -> from.transferTo(0, 10, channel));
        then("transfer from", () -> channel.transferFrom(from, 0, 5));
      }
    }
    try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(path, WRITE)) {
      then("write asynchronously", () -> channel.write(data.duplicate(), 0).get());
    }
    then("append", () -> Files.writeString(path, "text", APPEND));
  }

  private void changeNames() throws Exception {
    Path other = Files.write(folder.resolve("other"), new byte[10]);
    then("create", () -> Files.createFile(path));
    then("copy", () -> Files.copy(other, replaced()));
    then("create again", () -> replaced().toFile().createNewFile());
    Path alias = Files.createSymbolicLink(folder.resolve("alias"), replaced());
    then("create by a link", () -> new FileOutputStream(alias.toFile()).close());
    then("link", () -> Files.createLink(folder.resolve("link"), path));
    watched = other;
    then("move", () -> Files.move(path, other, StandardCopyOption.REPLACE_EXISTING));
  }

  private Path replaced() throws IOException {
    Files.deleteIfExists(path);
    return path;
  }

  private void changeFolder() throws Exception {
    watched = folder.resolve("folder");
    Path inside = watched.resolve("file");
    Path moved = watched.resolve("moved");
    then("create", () -> Files.createDirectory(watched));
    then("create in it", () -> Files.createFile(inside));
    then("write in it", () -> Files.write(inside, new byte[10]));
    then("move in it", () -> Files.move(inside, moved));
    then("delete in it", () -> Files.delete(moved));
    then("delete nothing", () -> Files.deleteIfExists(moved));
    then("link in it", () -> Files.createSymbolicLink(moved, inside));
    then("delete by java.io", () -> moved.toFile().delete());
    then("create by java.io", () -> inside.toFile().createNewFile());
    then("move by java.io", () -> inside.toFile().renameTo(moved.toFile()));
    then("create folder by java.io", () -> inside.toFile().mkdir());
    then("delete folder", () -> Files.delete(inside));
  }

  private void setTimes() throws Exception {
    Files.write(path, new byte[10]);
    then("set by java.io", () -> file.setLastModified(BEGINNING - 5_000));
    then("set", () -> Files.setLastModifiedTime(path, FileTime.fromMillis(BEGINNING + 100)));
    watched = folder.resolve("copy");
    then("copy", () -> Files.copy(path, watched, StandardCopyOption.COPY_ATTRIBUTES));
    Path link = Files.createSymbolicLink(folder.resolve("link"), path);
    Files.getFileAttributeView(link, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
        .setTimes(FileTime.fromMillis(BEGINNING + 200), null, null);
    System.out.println(
        "link: " + seconds(Files.getLastModifiedTime(link, LinkOption.NOFOLLOW_LINKS)));
    System.out.println("linked: " + seconds(Files.getLastModifiedTime(link)));
  }

  private void showAll() throws Exception {
    Files.write(path, new byte[10]);
    BasicFileAttributes before = Files.readAttributes(path, BasicFileAttributes.class);
    then("write", () -> Files.write(path, new byte[10]));
    BasicFileAttributes after = Files.readAttributes(path, BasicFileAttributes.class);
    System.out.println("before: " + seconds(before.lastModifiedTime()));
    System.out.println("modified: " + seconds(after.lastModifiedTime()));
    System.out.println("created: " + seconds(after.creationTime()));
    System.out.println("accessed: " + seconds(after.lastAccessTime()));
    System.out.println("by name: " + Files.getAttribute(path, "lastModifiedTime"));
    System.out.println("record: " + Files.getAttribute(path, "unix:ctime"));
    System.out.println("missing: " + new File("/nowhere").lastModified());
    System.out.println("closed: " + writeClosed());
  }

  private String writeClosed() throws IOException {
    FileOutputStream out = new FileOutputStream(file);
    out.close();
    try {
      out.write(1);
      return "written";
    } catch (IOException e) {
      return e.getMessage();
    }
  }
}
