package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Prints what each file API of the JDK answers about a folder of its container. */
public final class FileProbe {
  private interface Step {
    void run() throws Exception;
  }

  private FileProbe() {}

  private static void show(String name, Callable<Object> call) {
    try {
      System.out.println("> " + name + ": " + call.call());
    } catch (Exception e) {
      System.out.println("> " + name + ": " + e);
    }
  }

  private static void take(String name, Step step) {
    show(
        name,
        () -> {
          step.run();
          return "done";
        });
  }

  private static String text(InputStream in) throws IOException {
    try (in) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  public static void main(String[] args) throws Exception {
    Path top = Path.of(args[0]);
    Files.createSymbolicLink(top.resolve("link"), top.resolve("machine"));
    Files.createSymbolicLink(top.resolve("up"), Path.of("../".repeat(40) + top, "machine"));
    for (String name :
        List.of(
            "machine", "link", "up", "both", "/etc/shadow", "/proc/self/root" + top + "/machine")) {
      read(top.resolve(name));
    }
    changeWithIo(top.resolve("machine").toFile(), top.resolve("both").toFile());
    changeWithNio(top, top.resolve("both"));
    show(
        "walk",
        () -> {
          try (Stream<Path> all = Files.walk(top)) {
            return all.sorted().toList();
          }
        });
    show("store", () -> Files.getFileStore(top).type());
    show("resource", () -> FileProbe.class.getResource("FileProbe.class"));
    show("linked resource", () -> FileProbe.class.getResource("/leak"));
    show("temporary", () -> File.createTempFile("some", null).getParent());
    show(
        "process",
        () ->
            Stream.of("user.name", "user.home", "user.dir", "java.home")
                .map(System::getProperty)
                .toList());
    show("id", () -> ProcessHandle.current().pid());
    show("variables", () -> new TreeSet<>(System.getenv().keySet()));
    show("host", InetAddress::getLocalHost);
    show("service", () -> List.of(InetAddress.getAllByName("app")));
    show(
        "trusted",
        () -> {
          TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
          factory.init((KeyStore) null);
          return ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers().length;
        });
    show("input", () -> text(System.in));
    new FileOutputStream(FileDescriptor.err).write("> descriptor\n".getBytes(UTF_8));
    System.exit(7);
  }

  private static void read(Path path) {
    File file = path.toFile();
    show("stream", () -> text(new FileInputStream(file)));
    show("url", () -> text(path.toUri().toURL().openStream()));
    show(
        "file",
        () ->
            List.of(file.exists(), file.canRead(), file.canWrite(), file.length(), file.isFile()));
    show(
        "canonical",
        () -> new File(file.getParent(), "none/../" + file.getName()).getCanonicalPath());
    show("nio", () -> Files.readString(path));
    show("real", path::toRealPath);
    show(
        "attributes",
        () -> new TreeMap<>(Files.readAttributes(path, "unix:size,mode,owner,group,nlink")));
    take("random", () -> new RandomAccessFile(file, "r").close());
    take("zip", () -> new ZipFile(file).close());
    take("asynchronous", () -> AsynchronousFileChannel.open(path).close());
  }

  private static void changeWithIo(File missing, File file) throws IOException {
    show("missing", () -> List.of(missing.delete(), missing.setReadOnly(), missing.renameTo(file)));
    show(
        "create",
        () ->
            List.of(
                missing.createNewFile(),
                missing.createNewFile(),
                missing.delete(),
                missing.mkdir()));
    show(
        "set",
        () -> List.of(file.setExecutable(true), file.setLastModified(5000), file.lastModified()));
    show(
        "ctime was set",
        () ->
            Files.getAttribute(file.toPath(), "unix:ctime")
                .equals(Files.getLastModifiedTime(file.toPath())));
    try (FileOutputStream out = new FileOutputStream(file, true)) {
      out.write('!');
      out.getFD().sync();
    }
    try (RandomAccessFile random = new RandomAccessFile(file, "rwd")) {
      random.seek(2);
      random.writeBytes("xy");
      random.write('z');
      show("position", random::getFilePointer);
      show("text", random::readLine);
      random.setLength(8);
    }
    show("list", () -> new TreeSet<>(List.of(file.getParentFile().list())));
    take("folder", () -> new FileInputStream(missing).close());
  }

  private static void changeWithNio(Path top, Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, READ, WRITE);
        FileChannel copy = FileChannel.open(top.resolve("copy"), CREATE, WRITE)) {
      channel.lock().release();
      channel.write(new ByteBuffer[] {UTF_8.encode("a"), UTF_8.encode("b")});
      channel.map(FileChannel.MapMode.READ_WRITE, 6, 4).put("maps".getBytes(UTF_8));
      channel.map(FileChannel.MapMode.READ_WRITE, 0, 4).force();
      show("transfer", () -> channel.transferTo(0, 99, copy));
      show("long", () -> copy.write(ByteBuffer.allocate(200_000), 20));
      copy.truncate(10).force(true);
    }
    show(
        "copy",
        () ->
            Files.readString(
                Files.copy(
                    top.resolve("copy"),
                    top.resolve("second"),
                    StandardCopyOption.COPY_ATTRIBUTES)));
    show(
        "move",
        () ->
            Files.move(Files.createLink(top.resolve("hard"), file), top.resolve("machine/moved")));
    show(
        "other mount",
        () -> Files.size(Files.move(top.resolve("second"), Path.of("/dev/shm/second"))));
    take("full folder", () -> Files.delete(top.resolve("machine")));
    take(
        "owner",
        () ->
            Files.setOwner(
                file,
                top.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("root")));
    take("extended", () -> Files.setAttribute(file, "user:note", UTF_8.encode("x")));
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(top)) {
      SecureDirectoryStream<Path> folder = (SecureDirectoryStream<Path>) stream;
      folder
          .newByteChannel(Path.of("../".repeat(40) + top, "secure"), Set.of(CREATE, WRITE))
          .close();
      folder.move(top.resolve("secure"), folder, top.resolve("renamed"));
      folder.deleteFile(top.resolve("copy"));
    }
    try (java.nio.file.FileSystem zip =
        FileSystems.newFileSystem(top.resolve("new.zip"), Map.of("create", true))) {
      Files.copy(file, zip.getPath("entry"));
    }
    show("jar", () -> text(URI.create("jar:file:" + top + "/new.zip!/entry").toURL().openStream()));
  }
}
