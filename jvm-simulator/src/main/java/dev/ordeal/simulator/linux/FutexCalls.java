package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The call on which locks, conditions and semaphores wait; see futex(2). The longest waiter wakes
 * first.
 */
final class FutexCalls {
  private static final int WAIT = 0;
  private static final int WAKE = 1;
  private static final int REQUEUE = 3;
  private static final int CMP_REQUEUE = 4;
  private static final int WAKE_OP = 5;
  private static final int LOCK_PI = 6;
  private static final int UNLOCK_PI = 7;
  private static final int WAIT_BITSET = 9;
  private static final int WAKE_BITSET = 10;
  private static final int LOCK_PI2 = 13;
  private static final int OPERATION_BITS = 0x7f;
  private static final int PRIVATE = 0x80;
  private static final int CLOCK_REALTIME = 0x100;
  private static final int ANY_BIT = -1;
  private static final int OWNER_BITS = 0x3fff_ffff;
  private static final int OWNER_DIED = 1 << 30;
  private static final int HAS_WAITERS = 1 << 31;
  private static final int ROBUST_HEAD_BYTES = 24;

  /** Linux follows no more entries of a robust list, which may have a cycle. */
  private static final int MOST_ROBUST_LOCKS = 2048;

  /** Marks a pointer in such a list whose lock has priority inheritance. */
  private static final long WITH_PRIORITY = 1;

  /** Identifies a futex, whatever address a process has for it. */
  private sealed interface Word {}

  private record OwnWord(int process, long address) implements Word {}

  private record SharedWord(String device, long inode, long offset) implements Word {}

  private static final class Waiter {
    final Task task;
    final int bits;
    Word word;
    boolean woken;

    Waiter(Task task, Word word, int bits) {
      this.task = task;
      this.word = word;
      this.bits = bits;
    }

    boolean waitsAt(Word other) {
      return !woken && !task.isEnded() && word.equals(other);
    }
  }

  private final List<Waiter> waiters = new ArrayList<>();

  void register(CallTable table) {
    table.simulate(Sys.FUTEX, this::futex);
    table.simulateForFree(Sys.SET_ROBUST_LIST, FutexCalls::setRobustList);
    table.fail(Errno.ENOSYS, Sys.MEMBARRIER, Sys.RSEQ);
  }

  private long futex(Call call) throws IOException {
    int operation = call.intArg(1) & OPERATION_BITS;
    return switch (operation) {
      case WAIT -> await(call, ANY_BIT, TimeStruct.TIMESPEC.timeOut(call, 3));
      case WAIT_BITSET ->
          await(call, call.intArg(5), absoluteDeadline(call, call.has(1, CLOCK_REALTIME)));
      case WAKE -> wake(word(call, 0), ANY_BIT, Math.max(1, call.intArg(2)));
      case WAKE_BITSET -> wake(word(call, 0), call.intArg(5), Math.max(1, call.intArg(2)));
      case REQUEUE -> requeue(call);
      case CMP_REQUEUE -> holds(call, 5) ? requeue(call) : Errno.EAGAIN.result();
      case WAKE_OP -> changeAndWake(call);
      case LOCK_PI -> lock(call, absoluteDeadline(call, true));
      case LOCK_PI2 -> lock(call, absoluteDeadline(call, call.has(1, CLOCK_REALTIME)));
      case UNLOCK_PI -> unlock(call);
      default -> throw call.kernel().refuse("the futex operation " + operation, Errno.ENOSYS);
    };
  }

  private static boolean holds(Call call, int index) {
    return call.memory().readInt(call.arg(0)) == call.intArg(index);
  }

  private static Deadline absoluteDeadline(Call call, boolean isWall) {
    Clocks clocks = call.kernel().clocks();
    long now = isWall ? clocks.wall() : clocks.monotonic();
    return call.arg(3) == 0
        ? Deadline.NEVER
        : clocks.timeOut(TimeStruct.TIMESPEC.read(call, call.arg(3)) - now);
  }

  private static Word word(Call call, int index) throws IOException {
    return word(call.process(), call.arg(index), !call.has(1, PRIVATE));
  }

  private static Word word(LinuxProcess process, long address, boolean mayBeShared)
      throws IOException {
    if (mayBeShared) {
      for (SharedMapping mapping : SharedMapping.of(process)) {
        if (mapping.contains(address)) {
          return new SharedWord(
              mapping.device(), mapping.inode(), mapping.offset() + address - mapping.start());
        }
      }
    }
    return new OwnWord(process.id(), address);
  }

  private long await(Call call, int bits, Deadline deadline) throws IOException {
    if (!holds(call, 2)) {
      return Errno.EAGAIN.result();
    }
    Waiter waiter = new Waiter(call.task(), word(call, 0), bits);
    waiters.add(waiter);
    try {
      if (deadline.isNever()) {
        call.task().await(() -> waiter.woken);
      } else {
        Clocks clocks = call.kernel().clocks();
        Deadline end =
            clocks.until(deadline) == 0 ? clocks.after(call.kernel().shortestWait()) : deadline;
        call.task().await(() -> waiter.woken, end);
      }
      return waiter.woken ? 0 : Errno.ETIMEDOUT.result();
    } finally {
      waiters.remove(waiter);
    }
  }

  /**
   * Takes a lock with priority inheritance, which is a plain one where threads have no priorities.
   */
  private long lock(Call call, Deadline deadline) throws IOException {
    for (int owner = owner(call); owner != 0; owner = owner(call)) {
      call.memory().writeInt(call.arg(0), owner | HAS_WAITERS);
      Waiter waiter = new Waiter(call.task(), word(call, 0), ANY_BIT);
      waiters.add(waiter);
      call.task().awaitUninterruptibly(() -> waiter.woken, deadline);
      waiters.remove(waiter);
      if (!waiter.woken) {
        return Errno.ETIMEDOUT.result();
      }
    }
    int died = call.memory().readInt(call.arg(0)) & OWNER_DIED;
    call.memory().writeInt(call.arg(0), call.task().id() | HAS_WAITERS | died);
    return 0;
  }

  private long unlock(Call call) throws IOException {
    if (owner(call) != call.task().id()) {
      return Errno.EPERM.result();
    }
    call.memory().writeInt(call.arg(0), 0);
    wake(word(call, 0), ANY_BIT, 1);
    return 0;
  }

  private static int owner(Call call) {
    return call.memory().readInt(call.arg(0)) & OWNER_BITS;
  }

  private static long setRobustList(Call call) {
    if (call.arg(1) != ROBUST_HEAD_BYTES) {
      throw Errno.EINVAL.error();
    }
    call.task().setRobustList(call.arg(0));
    return 0;
  }

  void forgetWaiters(LinuxProcess ending) {
    waiters.removeIf(waiter -> waiter.task.process() == ending);
  }

  /** Tells the next owner of each robust mutex that a thread holds that it has died. */
  void abandonLocks(Task ending) {
    long head = ending.robustList();
    ending.setRobustList(0);
    if (head == 0) {
      return;
    }
    try {
      ByteBuffer list = ending.memory().struct(head, ROBUST_HEAD_BYTES);
      long entry = list.getLong() & ~WITH_PRIORITY;
      long offset = list.getLong();
      long changing = list.getLong() & ~WITH_PRIORITY;
      for (int i = 0; i < MOST_ROBUST_LOCKS && entry != head; i++) {
        if (entry != changing) {
          abandon(ending, entry + offset);
        }
        entry = ending.memory().readLong(entry) & ~WITH_PRIORITY;
      }
      if (changing != 0) {
        abandon(ending, changing + offset);
      }
    } catch (ErrnoException e) {
      // As on Linux, a bad address ends the list.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A lock without an owner was released, perhaps without waking the next one. */
  private void abandon(Task ending, long address) throws IOException {
    int value = ending.memory().readInt(address);
    boolean isHeld = (value & OWNER_BITS) == ending.id();
    if (isHeld) {
      ending.memory().writeInt(address, (value & HAS_WAITERS) | OWNER_DIED);
    }
    if ((isHeld || value == 0) && !ending.kernel().isEnded()) {
      wake(word(ending.process(), address, true), ANY_BIT, 1);
    }
  }

  /** Wakes the thread that joins one which ends. */
  void wakeJoiner(Task ending) {
    wake(new OwnWord(ending.process().id(), ending.idAddress()), ANY_BIT, 1);
  }

  private int wake(Word word, int bits, int most) {
    int count = 0;
    for (Waiter waiter : waiters) {
      if (count < most && (waiter.bits & bits) != 0 && waiter.waitsAt(word)) {
        waiter.woken = true;
        waiter.task.wakeIfReady();
        count++;
      }
    }
    return count;
  }

  /**
   * The last argument has four bits each for a change and a comparison, and twelve for each
   * operand.
   */
  private long changeAndWake(Call call) throws IOException {
    int code = call.intArg(5);
    int given = (code << 8) >> 20;
    int operand = code < 0 ? 1 << given : given;
    int compared = (code << 20) >> 20;
    int old = call.memory().readInt(call.arg(4));
    int changed =
        switch ((code >> 28) & 7) {
          case 0 -> operand;
          case 1 -> old + operand;
          case 2 -> old | operand;
          case 3 -> old & ~operand;
          case 4 -> old ^ operand;
          default -> throw Errno.ENOSYS.error();
        };
    call.memory().writeInt(call.arg(4), changed);
    boolean wakesSecond =
        switch ((code >> 24) & 15) {
          case 0 -> old == compared;
          case 1 -> old != compared;
          case 2 -> old < compared;
          case 3 -> old <= compared;
          case 4 -> old > compared;
          case 5 -> old >= compared;
          default -> throw Errno.ENOSYS.error();
        };
    long woken = wake(word(call, 0), ANY_BIT, Math.max(1, call.intArg(2)));
    return wakesSecond ? woken + wake(word(call, 4), ANY_BIT, Math.max(1, call.intArg(3))) : woken;
  }

  private long requeue(Call call) throws IOException {
    Word from = word(call, 0);
    Word to = word(call, 4);
    long woken = wake(from, ANY_BIT, call.intArg(2));
    List<Waiter> moved =
        waiters.stream()
            .filter(waiter -> waiter.waitsAt(from))
            .limit(Math.max(0, call.intArg(3)))
            .toList();
    moved.forEach(waiter -> waiter.word = to);
    return woken + moved.size();
  }
}
