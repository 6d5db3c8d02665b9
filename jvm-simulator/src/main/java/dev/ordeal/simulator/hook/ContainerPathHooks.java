package dev.ordeal.simulator.hook;

import static dev.ordeal.simulator.hook.ContainerHooks.call;
import static dev.ordeal.simulator.hook.ContainerHooks.files;
import static dev.ordeal.simulator.linux.OpenFile.O_DIRECTORY;

import dev.ordeal.simulator.linux.AccountFile;
import dev.ordeal.simulator.linux.Errno;
import dev.ordeal.simulator.linux.JavaCall;
import dev.ordeal.simulator.linux.JavaFiles;
import dev.ordeal.simulator.linux.Unsimulated;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.process.JdkInternals;
import dev.ordeal.simulator.thread.CurrentLoop;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The native calls of {@code java.nio.file}, for a program in a container. Each has the name of the
 * JDK's method, and throws its {@code UnixException}.
 */
public final class ContainerPathHooks {
  private static final int HERE = JavaFiles.WORKING_FOLDER;
  private static final int AT_SYMLINK_NOFOLLOW = 0x100;
  private static final int PATH_MAX = 4096;
  private static final int COPY_BYTES = 1 << 16;
  private static final int NO_ACCOUNT = -1;
  private static final long NANOS = 1_000_000_000;

  private static final class Jdk {
    private static final MethodHandle LIST =
        JdkInternals.method(UnixStructs.type("UnixNativeDispatcher"), "fdopendir", int.class);
    private static final MethodHandle MOUNTS =
        JdkInternals.method(UnixStructs.type("LinuxFileSystem"), "getMountEntries", String.class);
    private static final MethodHandle USER =
        JdkInternals.method(
            UnixStructs.type("UnixUserPrincipals$User"), "<init>", int.class, String.class);
    private static final MethodHandle GROUP =
        JdkInternals.method(
            UnixStructs.type("UnixUserPrincipals$Group"), "<init>", int.class, String.class);
  }

  private ContainerPathHooks() {}

  private static int checked(long result) throws Exception {
    if (result < 0) {
      throw UnixStructs.error(result);
    }
    return (int) result;
  }

  private static String text(Path path) {
    return path.toString().isEmpty() ? "." : path.toString();
  }

  private static JavaCall on(Sys sys, Path path) {
    return call(sys).text(text(path));
  }

  private static JavaCall at(Sys sys, int folder, byte[] name) {
    return call(sys).file(folder).text(Struct.decode(name));
  }

  // ---- names

  public static int open(Path path, int flags, int mode) throws Exception {
    return checked(files().open(HERE, text(path), flags, mode));
  }

  public static int openat(int folder, byte[] name, int flags, int mode) throws Exception {
    return checked(files().open(folder, Struct.decode(name), flags, mode));
  }

  public static void link(Path file, Path name) throws Exception {
    checked(on(Sys.LINK, file).text(text(name)).run());
  }

  public static void symlink(byte[] target, Path name) throws Exception {
    checked(call(Sys.SYMLINK).text(Struct.decode(target)).text(text(name)).run());
  }

  public static void unlink(Path path) throws Exception {
    checked(on(Sys.UNLINK, path).run());
  }

  public static void unlinkat(int folder, byte[] name, int flags) throws Exception {
    checked(at(Sys.UNLINKAT, folder, name).number(flags).run());
  }

  public static void rename(Path from, Path to) throws Exception {
    checked(on(Sys.RENAME, from).text(text(to)).run());
  }

  public static void renameat(int folder, byte[] from, int toFolder, byte[] to) throws Exception {
    checked(at(Sys.RENAMEAT, folder, from).file(toFolder).text(Struct.decode(to)).run());
  }

  public static void mkdir(Path path, int mode) throws Exception {
    checked(on(Sys.MKDIR, path).number(mode).run());
  }

  public static void rmdir(Path path) throws Exception {
    checked(on(Sys.RMDIR, path).run());
  }

  public static byte[] readlink(Path path) throws Exception {
    byte[] target = new byte[PATH_MAX];
    return Arrays.copyOf(
        target, checked(on(Sys.READLINK, path).reply(target).number(PATH_MAX).run()));
  }

  public static byte[] realpath(Path path) throws Exception {
    checked(-access(path, 0));
    return Struct.encode(
        files()
            .find(text(path))
            .orElseThrow(() -> UnixStructs.error(Errno.ENOENT.result()))
            .seen());
  }

  public static long opendir(Path path) throws Exception {
    int folder = open(path, O_DIRECTORY, 0);
    return fdopendir(folder, (long) JdkInternals.call(Jdk.LIST, folder));
  }

  /** Returns null after the last name. */
  public static byte[] readdir(long listing) {
    return files().nextName(listing).map(Struct::encode).orElse(null);
  }

  public static int directCopy(Object system, int to, int from) throws Exception {
    byte[] part = new byte[COPY_BYTES];
    int length;
    while ((length = checked(call(Sys.READ).file(from).reply(part).number(COPY_BYTES).run())) > 0) {
      for (int done = 0; done < length; ) {
        done += checked(files().write(to, Arrays.copyOfRange(part, done, length)));
      }
    }
    return 0;
  }

  // ---- attributes

  /** Returns the error number. */
  public static int access(Path path, int mode) {
    return (int) -on(Sys.ACCESS, path).number(mode).run();
  }

  /** Returns the error number. */
  public static int stat2(Path path, Object attributes) {
    return (int) -read(on(Sys.STAT, path), 0, attributes);
  }

  public static void stat(Path path, Object attributes) throws Exception {
    checked(-stat2(path, attributes));
  }

  public static void lstat(Path path, Object attributes) throws Exception {
    checked(read(on(Sys.LSTAT, path), 0, attributes));
  }

  public static void fstat(int file, Object attributes) throws Exception {
    checked(read(call(Sys.FSTAT).file(file), 0, attributes));
  }

  public static void fstatat(int folder, byte[] name, int flags, Object attributes)
      throws Exception {
    checked(read(at(Sys.NEWFSTATAT, folder, name), flags, attributes));
  }

  private static long read(JavaCall call, int flags, Object attributes) {
    byte[] struct = new byte[UnixStructs.STAT_BYTES];
    long result = call.reply(struct).number(flags).run();
    UnixStructs.fillAttributes(attributes, struct);
    return result;
  }

  public static void statvfs(Path path, Object attributes) throws Exception {
    byte[] struct = new byte[UnixStructs.STATFS_BYTES];
    checked(on(Sys.STATFS, path).reply(struct).run());
    UnixStructs.fillStore(attributes, struct);
  }

  public static Object getMountEntries(Object system) {
    String table = files().find("/proc/mounts").orElseThrow().content().toString();
    return Unsimulated.get(() -> JdkInternals.call(Jdk.MOUNTS, system, table));
  }

  public static void chown(Path path, int user, int group) throws Exception {
    checked(on(Sys.CHOWN, path).number(user).number(group).run());
  }

  public static void lchown(Path path, int user, int group) throws Exception {
    checked(on(Sys.LCHOWN, path).number(user).number(group).run());
  }

  public static void fchown(int file, int user, int group) throws Exception {
    checked(call(Sys.FCHOWN).file(file).number(user).number(group).run());
  }

  public static void chmod(Path path, int mode) throws Exception {
    checked(on(Sys.CHMOD, path).number(mode).run());
  }

  public static void fchmod(int file, int mode) throws Exception {
    checked(call(Sys.FCHMOD).file(file).number(mode).run());
  }

  public static void fchmodat(int folder, Path path, int mode, int flags) throws Exception {
    checked(
        flags == AT_SYMLINK_NOFOLLOW
            ? Errno.EOPNOTSUPP.result()
            : call(Sys.FCHMODAT).file(folder).text(text(path)).number(mode).run());
  }

  public static void futimens(int file, long read, long changed) throws Exception {
    checked(call(Sys.UTIMENSAT).file(file).number(0).bytes(times(read, changed)).number(0).run());
  }

  public static void utimensat(int folder, Path path, long read, long changed, int flags)
      throws Exception {
    checked(
        call(Sys.UTIMENSAT)
            .file(folder)
            .text(text(path))
            .bytes(times(read, changed))
            .number(flags)
            .run());
  }

  private static byte[] times(long read, long changed) {
    return Struct.longs(read / NANOS, read % NANOS, changed / NANOS, changed % NANOS);
  }

  /** The kernel has no extended attributes. */
  public static boolean xattrSupported() {
    return false;
  }

  public static int fgetxattr() throws Exception {
    return checked(Errno.EOPNOTSUPP.result());
  }

  public static void fsetxattr() throws Exception {
    checked(Errno.EOPNOTSUPP.result());
  }

  // ---- users

  public static Object fromUid(int id) {
    return JdkInternals.call(
        Jdk.USER, id, AccountFile.USERS.nameOf(id).orElse(Integer.toString(id)));
  }

  public static Object fromGid(int id) {
    return JdkInternals.call(
        Jdk.GROUP, id, AccountFile.GROUPS.nameOf(id).orElse(Integer.toString(id)));
  }

  public static int getpwnam(String name) {
    return AccountFile.USERS.idOf(name).orElse(NO_ACCOUNT);
  }

  public static int getgrnam(String name) {
    return AccountFile.GROUPS.idOf(name).orElse(NO_ACCOUNT);
  }

  // ---- called beside the real function, for any thread

  public static void close(int file) {
    if (CurrentLoop.isInSandbox()) {
      files().closing(file);
    }
  }

  /** The JDK's function describes the real {@code errno}, whatever number it is given. */
  public static byte[] strerror(int error, byte[] real) {
    return CurrentLoop.isInSandbox() ? Struct.encode(UnixStructs.textOf(error)) : real;
  }

  public static int dup(int file, int copy) {
    if (CurrentLoop.isInSandbox()) {
      files().duplicated(file, copy);
    }
    return copy;
  }

  public static long fdopendir(int folder, long listing) {
    if (CurrentLoop.isInSandbox()) {
      files().beginListing(folder, listing);
    }
    return listing;
  }

  public static void closedir(long listing) {
    if (CurrentLoop.isInSandbox()) {
      files().endListing(listing);
    }
  }
}
