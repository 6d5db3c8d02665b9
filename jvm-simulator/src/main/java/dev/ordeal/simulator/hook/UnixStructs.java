package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.linux.ptrace.Abi;
import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.process.JdkInternals;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.List;

/** Turns what the kernel answers into the private types of {@code sun.nio.fs}. */
final class UnixStructs {
  private static final Abi.Stat LAYOUT = Cpu.CURRENT.abi().stat();

  static final int STAT_BYTES = LAYOUT.bytes();
  static final int STATFS_BYTES = 120;

  private record Member(VarHandle field, int offset) {}

  private static final MethodHandle ERROR =
      JdkInternals.method(type("UnixException"), "<init>", int.class);

  private static final List<Member> STAT =
      List.of(
          stat("dev", 0),
          stat("ino", 8),
          stat("nlink", LAYOUT.links()),
          stat("mode", LAYOUT.mode()),
          stat("uid", LAYOUT.user()),
          stat("gid", LAYOUT.group()),
          stat("size", 48),
          stat("atime_sec", 72),
          stat("atime_nsec", 80),
          stat("mtime_sec", 88),
          stat("mtime_nsec", 96),
          stat("ctime_sec", 104),
          stat("ctime_nsec", 112));

  private static final List<Member> STATFS =
      List.of(statfs("frsize", 8), statfs("blocks", 16), statfs("bfree", 24), statfs("bavail", 32));

  private UnixStructs() {}

  static Class<?> type(String name) {
    return JdkInternals.type("sun.nio.fs." + name);
  }

  private static Member stat(String name, int offset) {
    return new Member(JdkInternals.field(type("UnixFileAttributes"), "st_" + name), offset);
  }

  private static Member statfs(String name, int offset) {
    return new Member(JdkInternals.field(type("UnixFileStoreAttributes"), "f_" + name), offset);
  }

  /** Returns the {@code UnixException} for a negated error number. */
  static Exception error(long result) {
    return (Exception) JdkInternals.call(ERROR, (int) -result);
  }

  static String textOf(int error) {
    return switch (error) {
      case 1 -> "Operation not permitted";
      case 2 -> "No such file or directory";
      case 5 -> "Input/output error";
      case 9 -> "Bad file descriptor";
      case 13 -> "Permission denied";
      case 16 -> "Device or resource busy";
      case 17 -> "File exists";
      case 18 -> "Invalid cross-device link";
      case 20 -> "Not a directory";
      case 21 -> "Is a directory";
      case 22 -> "Invalid argument";
      case 24 -> "Too many open files";
      case 28 -> "No space left on device";
      case 30 -> "Read-only file system";
      case 32 -> "Broken pipe";
      case 36 -> "File name too long";
      case 39 -> "Directory not empty";
      case 40 -> "Too many levels of symbolic links";
      case 95 -> "Operation not supported";
      default -> "Unknown error " + error;
    };
  }

  static void fillAttributes(Object attributes, byte[] struct) {
    fill(STAT, attributes, Struct.wrap(struct));
  }

  static void fillStore(Object attributes, byte[] struct) {
    fill(STATFS, attributes, Struct.wrap(struct));
  }

  private static void fill(List<Member> members, Object target, ByteBuffer struct) {
    for (Member member : members) {
      if (member.field().varType() == int.class) {
        member.field().set(target, struct.getInt(member.offset()));
      } else {
        member.field().set(target, struct.getLong(member.offset()));
      }
    }
  }
}
