package dev.ordeal.simulator.hook;

import static dev.ordeal.simulator.hook.ContainerHooks.call;
import static dev.ordeal.simulator.hook.ContainerHooks.checked;
import static dev.ordeal.simulator.hook.ContainerHooks.files;
import static dev.ordeal.simulator.linux.Description.O_RDWR;
import static dev.ordeal.simulator.linux.Description.O_WRONLY;
import static dev.ordeal.simulator.linux.OpenFile.O_APPEND;
import static dev.ordeal.simulator.linux.OpenFile.O_CREAT;
import static dev.ordeal.simulator.linux.OpenFile.O_DSYNC;
import static dev.ordeal.simulator.linux.OpenFile.O_SYNC;
import static dev.ordeal.simulator.linux.OpenFile.O_TRUNC;

import dev.ordeal.simulator.linux.Errno;
import dev.ordeal.simulator.linux.JavaFiles;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.process.JdkInternals;
import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/**
 * The native calls of file streams and channels that open or change a file, for a program in a
 * container.
 */
public final class ContainerStreamHooks {
  private static final int F_SETLK = 6;
  private static final int F_SETLKW = 7;
  private static final int F_RDLCK = 0;
  private static final int F_WRLCK = 1;
  private static final int F_UNLCK = 2;

  // The JDK's own constants.
  private static final int MODE_RWS = 4;
  private static final int MODE_RWD = 8;
  private static final int NO_LOCK = -1;

  private static final class Jdk {
    private static final VarHandle NUMBER = JdkInternals.field(FileDescriptor.class, "fd");
    private static final VarHandle APPENDS = JdkInternals.field(FileDescriptor.class, "append");
    private static final MethodHandle BUFFER =
        JdkInternals.method(
            JdkInternals.type("java.nio.DirectByteBuffer"), "<init>", long.class, long.class);
  }

  private ContainerStreamHooks() {}

  private static int number(FileDescriptor file) {
    return (int) Jdk.NUMBER.get(file);
  }

  // ---- java.io

  public static void openInput(FileInputStream stream, String path) throws IOException {
    open(stream.getFD(), path, 0);
  }

  public static void openOutput(FileOutputStream stream, String path, boolean appends)
      throws IOException {
    open(stream.getFD(), path, O_WRONLY | O_CREAT | (appends ? O_APPEND : O_TRUNC));
    Jdk.APPENDS.set(stream.getFD(), appends);
  }

  public static void openRandom(RandomAccessFile file, String path, int mode) throws IOException {
    int sync = (mode & MODE_RWS) != 0 ? O_SYNC : (mode & MODE_RWD) != 0 ? O_DSYNC : 0;
    open(file.getFD(), path, (mode & FileHooks.READ_WRITE) == 0 ? 0 : O_RDWR | O_CREAT | sync);
  }

  private static void open(FileDescriptor file, String path, int flags) throws IOException {
    long result =
        flags == 0 && !path.isEmpty() && new File(path).isDirectory()
            ? Errno.EISDIR.result()
            : files().open(JavaFiles.WORKING_FOLDER, path, flags, 0666);
    if (result < 0) {
      throw new FileNotFoundException(path + " (" + UnixStructs.error(result).getMessage() + ")");
    }
    Jdk.NUMBER.set(file, (int) result);
  }

  public static void streamByte(FileOutputStream stream, int value) throws IOException {
    streamAll(stream, new byte[] {(byte) value});
  }

  public static void streamAll(FileOutputStream stream, byte[] data) throws IOException {
    streamPart(stream, data, 0, data.length);
  }

  public static void streamPart(FileOutputStream stream, byte[] data, int from, int length)
      throws IOException {
    writeAll(stream.getFD(), data, from, length);
  }

  public static void putByte(RandomAccessFile file, int value) throws IOException {
    putPart(file, new byte[] {(byte) value}, 0, 1);
  }

  public static void putPart(RandomAccessFile file, byte[] data, int from, int length)
      throws IOException {
    writeAll(file.getFD(), data, from, length);
  }

  private static void writeAll(FileDescriptor file, byte[] data, int from, int length)
      throws IOException {
    for (int at = Objects.checkFromIndexSize(from, length, data.length); at < from + length; ) {
      if (!file.valid()) {
        throw new IOException("Stream Closed");
      }
      at += (int) checked(files().write(number(file), Arrays.copyOfRange(data, at, from + length)));
    }
  }

  public static void setLength(RandomAccessFile file, long length) throws IOException {
    truncate(file, file.getFD(), length);
    FileOfJvm.seek(file.getFD(), Math.min(length, FileOfJvm.position(file.getFD())));
  }

  public static void sync(FileDescriptor file) throws SyncFailedException {
    if (call(Sys.FSYNC).file(number(file)).run() < 0) {
      throw new SyncFailedException("sync failed");
    }
  }

  /** A file is closed with its process, and never by the garbage collector. */
  public static void register() {}

  // ---- channels

  public static int write(Object caller, FileDescriptor file, long address, int length)
      throws IOException {
    return (int) checked(files().write(number(file), bytes(address, length)));
  }

  public static int pwrite(
      Object caller, FileDescriptor file, long address, int length, long position)
      throws IOException {
    return (int) checked(files().writeAt(number(file), bytes(address, length), position));
  }

  private static byte[] bytes(long address, int length) {
    byte[] data = new byte[length];
    ((ByteBuffer) JdkInternals.call(Jdk.BUFFER, address, (long) length)).get(data);
    return data;
  }

  public static int force(Object caller, FileDescriptor file, boolean metadata) throws IOException {
    return (int) checked(call(metadata ? Sys.FSYNC : Sys.FDATASYNC).file(number(file)).run());
  }

  public static int truncate(Object caller, FileDescriptor file, long length) throws IOException {
    return (int) checked(call(Sys.FTRUNCATE).file(number(file)).number(length).run());
  }

  public static int lock(
      Object caller,
      FileDescriptor file,
      boolean waits,
      long position,
      long length,
      boolean isShared)
      throws IOException {
    long result =
        setLock(file, waits ? F_SETLKW : F_SETLK, isShared ? F_RDLCK : F_WRLCK, position, length);
    return result == Errno.EAGAIN.result() ? NO_LOCK : (int) checked(result);
  }

  public static void release(Object caller, FileDescriptor file, long position, long length)
      throws IOException {
    checked(setLock(file, F_SETLK, F_UNLCK, position, length));
  }

  private static long setLock(
      FileDescriptor file, int command, int type, long position, long length) {
    return call(Sys.FCNTL)
        .file(number(file))
        .number(command)
        .bytes(Struct.longs(type, position, length == Long.MAX_VALUE ? 0 : length, 0))
        .run();
  }

  public static void forceMapped(
      FileDescriptor unused, long address, boolean isSync, long index, long length) {
    try {
      checked(files().forceMapped(address + index, length));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  // ---- called for any thread

  public static void reads(FileInputStream stream, FileDescriptor file) {
    if (CurrentLoop.isInSandbox() && file == FileDescriptor.in) {
      throw ContainerHooks.process().refuse("it reads FileDescriptor.in");
    }
  }

  public static void close(FileDescriptor file) {
    if (CurrentLoop.isInSandbox()) {
      if (file == FileDescriptor.out || file == FileDescriptor.err) {
        throw ContainerHooks.process().refuse("it closes a standard stream");
      }
      files().closing(number(file));
    }
  }

  /** Does for a channel what {@link #register} does for a stream. */
  public static Cleaner.Cleanable whenUnused(Cleaner cleaner, Object channel, Runnable close) {
    return CurrentLoop.isInSandbox() ? close::run : cleaner.register(channel, close);
  }
}
