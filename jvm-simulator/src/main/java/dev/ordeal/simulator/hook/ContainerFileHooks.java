package dev.ordeal.simulator.hook;

import static dev.ordeal.simulator.hook.ContainerHooks.call;
import static dev.ordeal.simulator.hook.ContainerHooks.checked;
import static dev.ordeal.simulator.hook.ContainerHooks.files;
import static dev.ordeal.simulator.hook.ContainerHooks.process;
import static dev.ordeal.simulator.linux.Description.O_RDWR;
import static dev.ordeal.simulator.linux.OpenFile.O_CREAT;
import static dev.ordeal.simulator.linux.OpenFile.O_EXCL;

import dev.ordeal.simulator.linux.Errno;
import dev.ordeal.simulator.linux.JavaFiles;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.process.JdkInternals;
import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The native calls of {@link File} and of zip files, for a program in a container. Each has the
 * name of the JDK's method. Most go through {@code java.nio.file}, and so through {@link
 * ContainerPathHooks}.
 */
public final class ContainerFileHooks {
  private static final int EXISTS = 1;
  private static final int REGULAR = 2;
  private static final int FOLDER = 4;
  private static final int HIDDEN = 8;
  private static final int WRITE = 2;

  private static final int NAME_MAX = 255;

  private static final class Jdk {
    private static final MethodHandle ZIP =
        JdkInternals.method(
            JdkInternals.type("java.util.zip.ZipFile$Source"),
            "get",
            File.class,
            boolean.class,
            JdkInternals.type("java.util.zip.ZipCoder"));
  }

  private interface PathCall<T> {
    T on(Path path) throws IOException;
  }

  private ContainerFileHooks() {}

  /** {@link File} answers every error with false, zero or null. */
  private static <T> Optional<T> attempt(File file, PathCall<T> call) {
    try {
      return Optional.of(call.on(Path.of(file.getPath())));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InvalidPathException e) {
      throw process().refuse("the locale of this machine cannot encode " + file);
    }
  }

  public static String canonicalize(Object system, String path) {
    File file = new File(path);
    return files()
        .find(path)
        .map(JavaFiles.Found::seen)
        .orElseGet(() ->
            Path.of(canonicalize(system, Objects.toString(file.getParent(), "/")), file.getName())
                .normalize()
                .toString());
  }

  public static int getBooleanAttributes(Object system, File file) {
    return (file.getName().startsWith(".") ? HIDDEN : 0)
        | attempt(file, path -> Files.readAttributes(path, BasicFileAttributes.class))
            .map(found ->
                EXISTS | (found.isRegularFile() ? REGULAR : 0) | (found.isDirectory() ? FOLDER : 0))
            .orElse(0);
  }

  public static boolean hasBooleanAttributes(Object system, File file, int wanted) {
    return (getBooleanAttributes(system, file) & wanted) == wanted;
  }

  public static boolean checkAccess(Object system, File file, int access) {
    return attempt(file, path -> ContainerPathHooks.access(path, access) == 0).orElse(false);
  }

  public static long getLastModifiedTime(Object system, File file) {
    return attempt(file, path -> Files.getLastModifiedTime(path).toMillis()).orElse(0L);
  }

  public static boolean setLastModifiedTime(Object system, File file, long millis) {
    return attempt(file, path -> Files.setLastModifiedTime(path, FileTime.fromMillis(millis)))
        .isPresent();
  }

  public static long getLength(Object system, File file) {
    return attempt(file, Files::size).orElse(0L);
  }

  public static boolean setPermission(
      Object system, File file, int access, boolean allows, boolean ownerOnly) {
    int bits = access * (ownerOnly ? 0100 : 0111);
    return attempt(
            file,
            path -> {
              int mode = (int) Files.getAttribute(path, "unix:mode");
              return Files.setAttribute(path, "unix:mode", allows ? mode | bits : mode & ~bits);
            })
        .isPresent();
  }

  public static boolean setReadOnly(Object system, File file) {
    return setPermission(system, file, WRITE, /* allows= */ false, /* ownerOnly= */ false);
  }

  public static boolean createFileExclusively(Object system, String path) throws IOException {
    long result = call(Sys.OPEN).text(path).number(O_RDWR | O_CREAT | O_EXCL).number(0666).run();
    return result != Errno.EEXIST.result() && call(Sys.CLOSE).number(checked(result)).run() == 0;
  }

  public static boolean delete(Object system, File file) {
    return attempt(file, Files::deleteIfExists).orElse(false);
  }

  public static String[] list(Object system, File file) {
    return attempt(
            file,
            path -> {
              try (Stream<Path> entries = Files.list(path)) {
                return entries.map(each -> each.getFileName().toString()).toArray(String[]::new);
              }
            })
        .orElse(null);
  }

  public static boolean createDirectory(Object system, File file) {
    return attempt(file, Files::createDirectory).isPresent();
  }

  public static boolean rename(Object system, File from, File to) {
    return call(Sys.RENAME).text(from.getPath()).text(to.getPath()).run() == 0;
  }

  public static long getSpace(Object system, File file, int kind) {
    return MachineHooks.space(0, system, file, kind);
  }

  public static int getNameMax() {
    return NAME_MAX;
  }

  /**
   * Opens a zip file. The JVM shares it among all processes, so it must know it by its real path.
   */
  public static Object get(File file, boolean deletes, Object coder) throws Throwable {
    if (!Files.readAttributes(file.toPath(), BasicFileAttributes.class).isRegularFile()
        || !file.canRead()) {
      throw new FileNotFoundException(
          file + (file.isDirectory() ? " (Is a directory)" : " (Permission denied)"));
    }
    File real = files().find(file.getPath()).orElseThrow().content().toFile();
    CurrentLoop.beginForJvm();
    try {
      return Jdk.ZIP.invoke(real, false, coder);
    } finally {
      CurrentLoop.endForJvm();
      if (deletes) {
        Files.deleteIfExists(file.toPath());
      }
    }
  }
}
