package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.RealPipe;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Calls on real files, pipes and sockets. One that would wait is broken off, and tried again after
 * other threads have run.
 */
final class RealFileCalls {
  private static final Pattern TASK_ID = Pattern.compile("(?<=/proc/|/task/)\\d{1,9}\\b");

  /** Each JVM names a file there after its process id, which nodes of two trials have in common. */
  private static final String JVM_FILES = "/tmp/hsperfdata_";

  private static final int MSG_PEEK = 2;
  private static final int MSG_WAITALL = 0x100;
  private static final int MSG_NOSIGNAL = 0x4000;

  private static final int MMSGHDR_BYTES = 64;

  private final Set<String> ownAddresses = new HashSet<>();
  private final StdioKernel kernel;
  private final RealPipe input;
  private final Object inputKey;
  private final Object zeroKey = key("/dev/zero");
  private final List<Object> randomKeys = List.of(key("/dev/random"), key("/dev/urandom"));

  RealFileCalls(StdioKernel kernel, RealPipe input) throws IOException {
    this.kernel = kernel;
    this.input = input;
    inputKey = key(input.path());
  }

  private static Object key(String path) throws IOException {
    return Files.readAttributes(Path.of(path), BasicFileAttributes.class).fileKey();
  }

  void register(CallTable table) {
    table.simulate(Sys.OPEN, call -> open(call, 0));
    table.simulate(Sys.OPENAT, call -> open(call, 1));
    table.simulate(Sys.READ, call -> read(call, IoVector.single(call)));
    table.simulate(Sys.READV, call -> read(call, IoVector.several(call)));
    table.simulate(Sys.WRITE, call -> write(call, IoVector.single(call)));
    table.simulate(Sys.WRITEV, call -> write(call, IoVector.several(call)));
    table.simulateForFree(Sys.BIND, this::bind);
    table.simulateForFree(
        Sys.CONNECT,
        call -> {
          requireOwn("dial", address(call, call.arg(1), call.intArg(2)));
          return call.pass();
        });
    table.simulateForFree(Sys.LISTEN, this::bind);
    table.simulateForFree(
        Sys.SENDMMSG,
        call -> {
          for (int i = 0; i < call.intArg(2); i++) {
            requireOwnReceiver(call, call.arg(1) + (long) i * MMSGHDR_BYTES);
          }
          return call.pass();
        });
    table.simulate(
        Sys.SENDMSG,
        call -> {
          requireOwnReceiver(call, call.arg(1));
          return complete(call);
        });
    table.simulate(
        Sys.SENDTO,
        call -> {
          requireOwn("send to", address(call, call.arg(4), call.intArg(5)));
          return transfer(call, IoVector.single(call), Sys.SENDTO);
        });
    table.simulate(
        Sys.RECVFROM,
        call ->
            call.has(3, MSG_WAITALL) && !call.has(3, MSG_PEEK)
                ? transfer(call, IoVector.single(call), Sys.RECVFROM)
                : complete(call));
    for (Sys sys : List.of(Sys.RECVMSG, Sys.ACCEPT, Sys.ACCEPT4, Sys.SPLICE, Sys.FLOCK)) {
      table.simulate(sys, this::complete);
    }
    table.simulate(Sys.EPOLL_WAIT, call -> pollMillis(call, 3, PollCalls.NO_MASK));
    table.simulate(Sys.EPOLL_PWAIT, call -> pollMillis(call, 3, call.arg(4)));
    table.simulate(Sys.EPOLL_PWAIT2, call -> pollTimespec(call, 3, call.arg(4)));
    table.simulate(Sys.POLL, call -> pollMillis(call, 2, PollCalls.NO_MASK));
    table.simulate(Sys.PPOLL, call -> pollTimespec(call, 2, call.arg(3)));
    table.simulate(Sys.SELECT, call -> select(call, TimeStruct.TIMEVAL, PollCalls.NO_MASK));
    table.simulate(
        Sys.PSELECT6, call -> select(call, TimeStruct.TIMESPEC, PollCalls.selectMask(call)));
  }

  /** Makes a call of bind or listen, which gives an address to a socket that has none. */
  private long bind(Call call) {
    Errno.check(call.run());
    long address = call.scratch(new byte[SocketAddresses.LONGEST]);
    long length = call.scratch(Struct.ints(SocketAddresses.LONGEST));
    call.run(Sys.GETSOCKNAME, call.arg(0), address, length);
    SocketAddresses.inWords(
            address(call, address, call.memory().struct(length, Integer.BYTES).getInt()))
        .ifPresent(words -> {
          ownAddresses.add(words.replaceFirst("^(0\\.0\\.0\\.0|\\[0(:0){7}]):", "127.0.0.1:"));
          kernel.reached("bound", words);
        });
    return 0;
  }

  private void requireOwnReceiver(Call call, long message) {
    ByteBuffer header = call.memory().struct(message, Long.BYTES + Integer.BYTES);
    requireOwn("send to", address(call, header.getLong(), header.getInt()));
  }

  /**
   * Refuses an address that the program has not bound itself, since a search would reach it in each
   * trial. The C library tries Unix sockets such as that of nscd, so only those count that exist.
   */
  private void requireOwn(String verb, byte[] address) {
    Optional<String> other =
        SocketAddresses.inWords(address).filter(words -> !ownAddresses.contains(words));
    if (other.isPresent()) {
      if (!other.get().startsWith("/") || Files.exists(Path.of(other.get()))) {
        kernel.reached("tried to " + verb, other.get());
      }
      throw Errno.EACCES.error();
    }
  }

  private static byte[] address(Call call, long pointer, int length) {
    return call.memory()
        .read(pointer, pointer == 0 ? 0 : Math.min(length, SocketAddresses.LONGEST));
  }

  private static long open(Call call, int index) {
    String path = call.memory().readText(call.arg(index));
    if (path.startsWith(JVM_FILES)) {
      return Errno.EACCES.result();
    }
    String real = path.startsWith("/proc/") ? withRealIds(call.kernel(), path) : path;
    if (real.equals(path)) {
      return call.pass();
    }
    call.setArg(index, call.scratch(real));
    return call.run();
  }

  private static String withRealIds(Kernel kernel, String path) {
    return TASK_ID
        .matcher(path)
        .replaceAll(id ->
            kernel
                .task(Integer.parseInt(id.group()))
                .map(task -> String.valueOf(task.tracee().id()))
                .orElse(id.group()));
  }

  /**
   * Returns the file behind the first argument; empty if there is none, or the program hides it.
   */
  private static Optional<BasicFileAttributes> file(Call call) {
    Path path = Path.of("/proc/" + call.task().tracee().id() + "/fd/" + call.intArg(0));
    try {
      return Optional.of(Files.readAttributes(path, BasicFileAttributes.class));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private long read(Call call, IoVector into) {
    Optional<BasicFileAttributes> file = file(call);
    if (file.isEmpty()) {
      return complete(call);
    }
    Object key = file.get().fileKey();
    if (randomKeys.contains(key)) {
      return into.scatter(kernel.randomBytes(into.length()));
    }
    if (key.equals(inputKey)) {
      if (input.isEmpty()) {
        long result = attempt(call, call.sys(), arguments(call));
        if (!wouldWait(result)) {
          return result;
        }
        call.task().await(() -> !input.isEmpty());
      }
      return call.pass();
    }
    return file.get().isRegularFile() || key.equals(zeroKey) ? call.pass() : complete(call);
  }

  private long write(Call call, IoVector from) {
    return file(call).filter(BasicFileAttributes::isRegularFile).isPresent()
        ? call.pass()
        : transfer(call, from, Sys.WRITE);
  }

  /** Makes a call that waits until it has moved all its bytes; {@code next} moves the rest. */
  private long transfer(Call call, IoVector bytes, Sys next) {
    long done = complete(call);
    try {
      for (long last = done; last > 0 && done < bytes.length(); done += last) {
        IoVector.Part rest = bytes.partAt(done);
        last = complete(call, next, call.arg(0), rest.address(), rest.length(), call.arg(3));
      }
    } catch (ErrnoException e) {
      // As on Linux, the call tells how far it has come.
    }
    return done;
  }

  private long complete(Call call) {
    return complete(call, call.sys(), arguments(call));
  }

  private long complete(Call call, Sys sys, long... arguments) {
    long result = attempt(call, sys, arguments);
    while (wouldWait(result)) {
      call.task().await(kernel.nextChange());
      result = attempt(call, sys, arguments);
    }
    kernel.changed();
    boolean isQuiet =
        (sys == Sys.SENDTO && call.has(3, MSG_NOSIGNAL))
            || (sys == Sys.SENDMSG && call.has(2, MSG_NOSIGNAL));
    if (result == Errno.EPIPE.result() && !isQuiet) {
      throw Pipe.broken(call);
    }
    return Errno.check(result);
  }

  private static long[] arguments(Call call) {
    return call.task().tracee().registers().arguments();
  }

  private long attempt(Call call, Sys sys, long... arguments) {
    return kernel.inTracer(() -> call.task().tracee().attempt(sys, arguments));
  }

  private static boolean wouldWait(long result) {
    return result == Errno.ERESTARTSYS.result() || result == Errno.EINTR.result();
  }

  private long pollMillis(Call call, int index, long maskAddress) {
    Deadline deadline = PollCalls.millis(call, index);
    call.setArg(index, 0);
    return poll(call, call::run, deadline, maskAddress);
  }

  private long pollTimespec(Call call, int index, long maskAddress) {
    return poll(call, call::run, takeTimeOut(call, TimeStruct.TIMESPEC, index), maskAddress);
  }

  private static Deadline takeTimeOut(Call call, TimeStruct time, int index) {
    Deadline deadline = time.timeOut(call, index);
    call.setArg(index, call.scratch(time.bytes(0)));
    return deadline;
  }

  private long select(Call call, TimeStruct time, long maskAddress) {
    int bytes = (call.intArg(0) + Long.SIZE - 1) / Long.SIZE * Long.BYTES;
    // Each real call clears the sets.
    Map<Long, byte[]> sets = new TreeMap<>();
    LongStream.of(call.arg(1), call.arg(2), call.arg(3))
        .filter(set -> set != 0)
        .forEach(set -> sets.put(set, call.memory().read(set, bytes)));
    long timeAddress = call.arg(4);
    Deadline deadline = takeTimeOut(call, time, 4);
    LongSupplier look =
        () -> {
          long ready = call.run();
          if (ready == 0 && kernel.clocks().until(deadline) > 0) {
            sets.forEach(call.memory()::write);
          }
          return ready;
        };
    try {
      return poll(call, look, deadline, maskAddress);
    } finally {
      call.memory().writeIfWanted(timeAddress, time.bytes(kernel.clocks().until(deadline)));
    }
  }

  private long poll(Call call, LongSupplier look, Deadline deadline, long maskAddress) {
    long ready = look.getAsLong();
    while (ready == 0 && kernel.clocks().until(deadline) > 0) {
      PollCalls.await(call, kernel.nextChange(), deadline, maskAddress);
      ready = look.getAsLong();
    }
    return ready;
  }
}
