package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * The calls by which one thread controls other processes; see ptrace(2). Only that thread may use
 * it.
 */
public final class Ptrace {
  /** The option that kills a process when its tracer ends. */
  public static final int KILL_AT_EXIT = 0x10_0000;

  /** Also marks system calls, follows new threads, processes and programs, and obeys seccomp. */
  public static final int FOLLOW_ALL = KILL_AT_EXIT | 1 | 2 | 4 | 8 | 16 | 0x80;

  /** The size of a {@code siginfo_t}. */
  public static final int SIGNAL_INFO_BYTES = 128;

  public static final int SIGKILL = 9;

  /** In place of a descriptor, the working folder. */
  public static final int AT_FDCWD = -100;

  private static final int PEEKTEXT = 1;
  private static final int POKETEXT = 4;
  private static final int SETOPTIONS = 0x4200;
  private static final int GETEVENTMSG = 0x4201;
  private static final int GETSIGINFO = 0x4202;
  private static final int SETSIGINFO = 0x4203;
  private static final int GETREGSET = 0x4204;
  private static final int SETREGSET = 0x4205;
  private static final int SEIZE = 0x4206;
  private static final int INTERRUPT = 0x4207;
  private static final int GETSIGMASK = 0x420a;
  private static final int SETSIGMASK = 0x420b;
  private static final int WNOHANG = 1;
  private static final int WEXITED = 4;
  private static final int WNOWAIT = 0x100_0000;
  private static final int P_PID = 1;
  private static final int WNOTHREAD = 0x2000_0000;
  private static final int WALL = 0x4000_0000;
  private static final int EPERM = 1;
  private static final int ENOENT = 2;
  private static final int EINTR = 4;
  static final int ENOSYS = 38;
  private static final int O_RDWR_CLOEXEC = 0x8_0002;
  private static final int READ_AND_WRITE = 3;
  private static final int PRIVATE_AND_ANONYMOUS = 0x22;
  private static final int PROCESSOR_MASK_BYTES = 128;

  /** The buffer holds so much data, and then two {@code iovec}s or a path. */
  private static final int DATA_BYTES = 1 << 17;

  private static final int IOVEC_BYTES = 16;
  private static final int BUFFER_BYTES = DATA_BYTES + 2 * IOVEC_BYTES;

  /** How far a thread runs, unless a signal or an event stops it earlier. */
  public enum Until {
    EVENT(7),
    NEXT_INSTRUCTION(9),
    CALL(24);
    private final int request;

    Until(int request) {
      this.request = request;
    }
  }

  private final NativeAccess linux;
  private final long address;
  private final ByteBuffer buffer;
  private final LongBuffer words;

  /** Creates a tracer without processes. */
  public Ptrace(NativeAccess linux) {
    this.linux = linux;
    address =
        require(
            linux.call(Sys.MMAP, 0, BUFFER_BYTES, READ_AND_WRITE, PRIVATE_AND_ANONYMOUS, -1, 0),
            Sys.MMAP);
    buffer = linux.view(address, BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    words = buffer.asLongBuffer();
  }

  /** Returns the result of a call without which nothing can be traced. */
  static long require(long result, Sys call) {
    if (result < 0) {
      throw new TracingException(call + " failed with error " + -result);
    }
    return result;
  }

  private boolean request(int request, int thread, long first, long second) {
    return linux.call(Sys.PTRACE, request, thread, first, second) == 0;
  }

  /** Begins to trace a process; returns false if that is not permitted. */
  public boolean seize(int pid, int options) {
    return request(SEIZE, pid, 0, options);
  }

  void setOptions(int thread, int options) {
    request(SETOPTIONS, thread, 0, options);
  }

  /** Stops a thread, and wakes it from a system call that waits. */
  public void interrupt(int thread) {
    request(INTERRUPT, thread, 0, 0);
  }

  /** Lets a stopped thread run, with a signal unless that is 0. Returns false if it is gone. */
  public boolean run(int thread, Until until, int signal) {
    return request(until.request, thread, 0, signal);
  }

  /** Reads the registers of a stopped thread. */
  public void read(int thread, Registers registers) {
    Cpu.CURRENT.read(this, thread, registers);
  }

  /** Sets the registers of a stopped thread. */
  public void write(int thread, Registers registers) {
    Cpu.CURRENT.write(this, thread, registers);
  }

  void get(int request, int thread, long[] values) {
    request(request, thread, 0, address);
    words.get(0, values);
  }

  void set(int request, int thread, long[] values) {
    words.put(0, values);
    request(request, thread, 0, address);
  }

  /** Reads a set of registers, up to the given size in bytes. */
  byte[] registerSet(int thread, int kind, int bytes) {
    return bytes(transfer(GETREGSET, thread, kind, bytes));
  }

  void setRegisterSet(int thread, int kind, byte[] values) {
    buffer.put(0, values);
    transfer(SETREGSET, thread, kind, values.length);
  }

  private int transfer(int request, int thread, int kind, int bytes) {
    buffer.position(DATA_BYTES).putLong(address).putLong(bytes);
    request(request, thread, kind, address + DATA_BYTES);
    return buffer.getInt(DATA_BYTES + Long.BYTES);
  }

  /** Returns the thread or process that the last event of a thread is about. */
  public int started(int thread) {
    request(GETEVENTMSG, thread, 0, address);
    return buffer.getInt(0);
  }

  // ---- signals

  /** Sends a signal to a process. */
  public void signal(int pid, int signal) {
    linux.call(Sys.KILL, pid, signal, 0, 0);
  }

  void signalThread(int thread, int signal) {
    linux.call(Sys.TKILL, thread, signal, 0, 0);
  }

  byte[] signalInfo(int thread) {
    request(GETSIGINFO, thread, 0, address);
    return bytes(SIGNAL_INFO_BYTES);
  }

  void setSignalInfo(int thread, byte[] info) {
    buffer.put(0, info);
    request(SETSIGINFO, thread, 0, address);
  }

  long signalMask(int thread) {
    request(GETSIGMASK, thread, Long.BYTES, address);
    return buffer.getLong(0);
  }

  void setSignalMask(int thread, long mask) {
    buffer.putLong(0, mask);
    request(SETSIGMASK, thread, Long.BYTES, address);
  }

  // ---- waiting

  /** Waits for a thread, or for a process group if negative; empty if there is none. */
  Optional<Stop> await(int thread) {
    long found;
    do {
      found = linux.call(Sys.WAIT4, thread, address, thread < 0 ? WALL | WNOTHREAD : WALL, 0);
    } while (found == -EINTR);
    return found > 0 ? Optional.of(new Stop((int) found, buffer.getInt(0))) : Optional.empty();
  }

  /** Returns whether a process is a child of this one that has not been reaped. */
  boolean isChild(int pid) {
    return linux.call(Sys.WAITID, P_PID, pid, address, WEXITED | WNOHANG | WNOWAIT | WALL) == 0;
  }

  // ---- memory

  /** Fills an array from a thread's memory; returns false if some of that is not readable. */
  public boolean readMemory(int thread, long from, byte[] into) {
    for (int done = 0; done < into.length; done += DATA_BYTES) {
      int length = Math.min(DATA_BYTES, into.length - done);
      long copied = copy(Sys.PROCESS_VM_READV, thread, from + done, length);
      buffer.get(0, into, done, (int) Math.max(0, copied));
      if (copied != length) {
        return false;
      }
    }
    return true;
  }

  /** Writes to a thread's memory; returns false if some of that is not writable. */
  public boolean writeMemory(int thread, long to, byte[] data) {
    for (int done = 0; done < data.length; done += DATA_BYTES) {
      int length = Math.min(DATA_BYTES, data.length - done);
      buffer.put(0, data, done, length);
      if (copy(Sys.PROCESS_VM_WRITEV, thread, to + done, length) != length) {
        return false;
      }
    }
    return true;
  }

  private long copy(Sys call, int thread, long remote, int length) {
    buffer.position(DATA_BYTES).putLong(address).putLong(length).putLong(remote).putLong(length);
    long vectors = address + DATA_BYTES;
    long copied = linux.call(call, thread, vectors, 1, vectors + IOVEC_BYTES, 1, 0);
    if (copied != -EPERM && copied != -ENOSYS) {
      return copied;
    }
    return copyByFile(
        call == Sys.PROCESS_VM_READV ? Sys.PREAD64 : Sys.PWRITE64, thread, remote, length);
  }

  /** The slower way, for older versions of Docker, which offer ptrace without process_vm_readv. */
  private long copyByFile(Sys call, int thread, long remote, int length) {
    buffer.put(DATA_BYTES, Struct.text("/proc/" + thread + "/mem"));
    long file = linux.call(Sys.OPENAT, AT_FDCWD, address + DATA_BYTES, O_RDWR_CLOEXEC, 0);
    if (file < 0) {
      return file;
    }
    long copied = linux.call(call, file, address, length, remote);
    linux.call(Sys.CLOSE, file, 0, 0, 0);
    return copied;
  }

  /** Reads eight bytes of a stopped thread; 0 if it does not have them. */
  public long peek(int thread, long from) {
    return request(PEEKTEXT, thread, from, address) ? buffer.getLong(0) : 0;
  }

  /** Writes to the memory of a stopped thread, even to its code. */
  void patch(int thread, long to, byte[] code) {
    for (int done = 0; done < code.length; done += Long.BYTES) {
      ByteBuffer word = Struct.wrap(Struct.longs(peek(thread, to + done)));
      word.put(code, done, Math.min(Long.BYTES, code.length - done));
      request(POKETEXT, thread, to + done, word.getLong(0));
    }
  }

  /** Returns whether nothing has this path. The JDK would create two exceptions to tell. */
  public boolean isMissing(String path) {
    buffer.put(0, Struct.text(path));
    return linux.call(Sys.READLINKAT, AT_FDCWD, address, address + DATA_BYTES, 1) == -ENOENT;
  }

  // ---- processors

  /** Returns the processors that a thread may use; 0 stands for the calling thread. */
  public BitSet processors(int thread) {
    return BitSet.valueOf(
        bytes(
            (int)
                Math.max(
                    0,
                    linux.call(Sys.SCHED_GETAFFINITY, thread, PROCESSOR_MASK_BYTES, address, 0))));
  }

  /** Lets a thread, and all that it starts, use these processors. */
  public void use(int thread, BitSet processors) {
    buffer.put(0, Arrays.copyOf(processors.toByteArray(), PROCESSOR_MASK_BYTES));
    linux.call(Sys.SCHED_SETAFFINITY, thread, PROCESSOR_MASK_BYTES, address, 0);
  }

  /** Confines a thread, and all that it starts, to one processor. */
  public void confine(int thread, int processor) {
    BitSet one = new BitSet();
    one.set(processor);
    use(thread, one);
  }

  int currentProcessor() {
    linux.call(Sys.GETCPU, address, 0, 0, 0);
    return buffer.getInt(0);
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    buffer.get(0, bytes);
    return bytes;
  }

  void close() {
    linux.call(Sys.MUNMAP, address, BUFFER_BYTES, 0, 0);
  }
}
