package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Answers flock(2), and the commands of fcntl(2) that lock. */
final class LockCalls {
  private static final int LOCK_SH = 1;
  private static final int LOCK_EX = 2;
  private static final int LOCK_NB = 4;
  private static final int LOCK_UN = 8;
  private static final int F_GETLK = 5;
  private static final int F_SETLK = 6;
  private static final int F_SETLKW = 7;
  private static final int F_OFD_GETLK = 36;
  private static final int F_OFD_SETLK = 37;
  private static final int F_OFD_SETLKW = 38;

  // The fields of a struct flock.
  private static final int TYPE = 0;
  private static final int WHENCE = 2;
  private static final int START = 8;
  private static final int LENGTH = 16;
  private static final int PID = 24;
  private static final int FLOCK_BYTES = 32;
  private static final List<FileLocks.Type> TYPES = List.of(FileLocks.Type.values());

  private LockCalls() {}

  static long flock(Call call) {
    OpenFile file = call.description(0, OpenFile.class, Errno.EINVAL);
    FileLocks.Type type =
        switch (call.intArg(1) & ~LOCK_NB) {
          case LOCK_SH -> FileLocks.Type.SHARED;
          case LOCK_EX -> FileLocks.Type.EXCLUSIVE;
          case LOCK_UN -> FileLocks.Type.NONE;
          default -> throw Errno.EINVAL.error();
        };
    // As on Linux, the old lock ends first.
    set(call, file, new FileLocks.Lock(file, true, FileLocks.Type.NONE, 0, Long.MAX_VALUE), false);
    return set(
        call, file, new FileLocks.Lock(file, true, type, 0, Long.MAX_VALUE), !call.has(1, LOCK_NB));
  }

  static long control(Call call, OpenFile file) {
    int command = call.intArg(1);
    Object owner = command < F_OFD_GETLK ? call.process() : file;
    return switch (command) {
      case F_GETLK, F_OFD_GETLK -> tell(call, file.inode.locks.obstacle(read(call, file, owner)));
      case F_SETLK, F_OFD_SETLK -> set(call, file, read(call, file, owner), false);
      case F_SETLKW, F_OFD_SETLKW -> set(call, file, read(call, file, owner), true);
      default -> throw call.kernel().refuse("fcntl " + command + " on a file", Errno.EINVAL);
    };
  }

  private static FileLocks.Lock read(Call call, OpenFile file, Object owner) {
    ByteBuffer given = call.memory().struct(call.arg(2), FLOCK_BYTES);
    long base =
        switch (given.getShort(WHENCE)) {
          case OpenFile.SEEK_SET -> 0;
          case OpenFile.SEEK_CUR -> file.seek(call, 0, OpenFile.SEEK_CUR);
          case OpenFile.SEEK_END -> file.inode.size;
          default -> throw Errno.EINVAL.error();
        };
    long start = base + given.getLong(START);
    long end = given.getLong(LENGTH) == 0 ? Long.MAX_VALUE : start + given.getLong(LENGTH);
    int type = given.getShort(TYPE);
    if (Math.min(start, end) < 0 || type < 0 || type >= TYPES.size()) {
      throw Errno.EINVAL.error();
    }
    return new FileLocks.Lock(
        owner, false, TYPES.get(type), Math.min(start, end), Math.max(start, end));
  }

  private static long set(Call call, OpenFile file, FileLocks.Lock wanted, boolean waits) {
    boolean mayLock =
        switch (wanted.type()) {
          case SHARED -> file.reads();
          case EXCLUSIVE -> file.writes();
          case NONE -> true;
        };
    if (!wanted.isFlock() && !mayLock) {
      throw Errno.EBADF.error();
    }
    FileLocks locks = file.inode.locks;
    if (locks.obstacle(wanted).isPresent()) {
      if (!waits) {
        throw Errno.EAGAIN.error();
      }
      locks.await(call.task(), wanted);
    }
    locks.set(wanted);

    return 0;
  }

  private static long tell(Call call, Optional<FileLocks.Lock> obstacle) {
    byte[] bytes = call.memory().read(call.arg(2), FLOCK_BYTES);
    ByteBuffer answer = Struct.wrap(bytes);
    answer.putShort(
        TYPE,
        (short) TYPES.indexOf(obstacle.map(FileLocks.Lock::type).orElse(FileLocks.Type.NONE)));
    obstacle.ifPresent(lock ->
        answer
            .putShort(WHENCE, (short) OpenFile.SEEK_SET)
            .putLong(START, lock.from())
            .putLong(LENGTH, lock.to() == Long.MAX_VALUE ? 0 : lock.to() - lock.from())
            .putInt(PID, lock.owner() instanceof LinuxProcess process ? process.id() : -1));
    call.memory().write(call.arg(2), bytes);
    return 0;
  }
}
