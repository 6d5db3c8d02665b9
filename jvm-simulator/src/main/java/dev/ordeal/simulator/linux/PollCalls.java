package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Spawner;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Calls that wait for several descriptors: epoll, poll and select. */
final class PollCalls {
  private static final int EPOLL_CTL_ADD = 1;
  private static final int EPOLL_CTL_DEL = 2;
  private static final int EPOLL_CTL_MOD = 3;
  private static final int POLLPRI = 2;
  private static final int POLLNVAL = 0x20;

  private static final int POLLFD_BYTES = 8;
  private static final int REVENTS = 6;
  static final long NO_MASK = 0;

  /** The events for which each of the three sets of {@code select} asks. */
  private static final List<Integer> SETS =
      List.of(
          Description.POLLIN | Description.POLLHUP | Description.POLLERR,
          Description.POLLOUT | Description.POLLERR,
          POLLPRI);

  private record Request(int number, int events) {
    int answer(Task task) {
      int ready =
          number < 0
              ? 0
              : task.process()
                  .descriptors()
                  .find(number)
                  .map(found -> found.events(task))
                  .orElse(POLLNVAL);
      return ready & events;
    }
  }

  void register(CallTable table) {
    table.simulate(Sys.EPOLL_CREATE, call -> new Epoll(call.kernel()).open(call, 0));
    table.simulate(Sys.EPOLL_CREATE1, call -> new Epoll(call.kernel()).open(call, call.intArg(0)));
    table.simulate(Sys.EPOLL_CTL, this::control);
    table.simulate(Sys.EPOLL_WAIT, call -> epoll(call, millis(call, 3), NO_MASK));
    table.simulate(Sys.EPOLL_PWAIT, call -> epoll(call, millis(call, 3), call.arg(4)));
    table.simulate(
        Sys.EPOLL_PWAIT2, call -> epoll(call, TimeStruct.TIMESPEC.timeOut(call, 3), call.arg(4)));
    table.simulate(Sys.POLL, call -> poll(call, millis(call, 2), NO_MASK));
    table.simulate(
        Sys.PPOLL, call -> poll(call, TimeStruct.TIMESPEC.timeOut(call, 2), call.arg(3)));
    table.simulate(Sys.SELECT, call -> select(call, TimeStruct.TIMEVAL, NO_MASK));
    table.simulate(Sys.PSELECT6, call -> select(call, TimeStruct.TIMESPEC, selectMask(call)));
    table.lack(Sys.IO_URING_SETUP, Sys.IO_SETUP);
  }

  static Deadline millis(Call call, int index) {
    return call.intArg(index) < 0
        ? Deadline.NEVER
        : call.kernel().clocks().timeOut(TimeUnit.MILLISECONDS.toNanos(call.intArg(index)));
  }

  static long selectMask(Call call) {
    return call.arg(5) == 0 ? NO_MASK : call.memory().readLong(call.arg(5));
  }

  static void await(Call call, BooleanSupplier ready, Deadline deadline, long maskAddress) {
    if (maskAddress != NO_MASK) {
      call.task().signals().maskDuringCall(call.memory().readLong(maskAddress));
    }
    call.task().await(ready, deadline);
  }

  private static BooleanSupplier any(Call call, List<Request> requests) {
    return () -> requests.stream().anyMatch(request -> request.answer(call.task()) != 0);
  }

  private long control(Call call) {
    Epoll epoll = call.description(0, Epoll.class, Errno.EINVAL);
    Pollable watched = call.description(2, Pollable.class, Errno.EPERM);
    int operation = call.intArg(1);
    if (operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD) {
      throw Errno.EINVAL.error();
    }
    if (operation != EPOLL_CTL_ADD) {
      epoll.remove(call.intArg(2), watched);
    }
    if (operation != EPOLL_CTL_DEL) {
      epoll.add(call.intArg(2), watched, call.memory().struct(call.arg(3), Epoll.EVENT_BYTES));
    }
    return 0;
  }

  private long epoll(Call call, Deadline deadline, long maskAddress) {
    Epoll epoll = call.description(0, Epoll.class, Errno.EINVAL);
    if (call.intArg(2) <= 0) {
      throw Errno.EINVAL.error();
    }
    await(call, () -> epoll.readiness(call.task()) != 0, deadline, maskAddress);
    byte[] events = epoll.take(call.task(), call.intArg(2));
    call.memory().write(call.arg(1), events);
    return events.length / Epoll.EVENT_BYTES;
  }

  private long poll(Call call, Deadline deadline, long maskAddress) {
    if (call.intArg(1) > Spawner.MOST_DESCRIPTORS) {
      throw Errno.EINVAL.error();
    }
    byte[] bytes = call.memory().read(call.arg(0), call.intArg(1) * POLLFD_BYTES);
    ByteBuffer array = Struct.wrap(bytes);
    List<Request> requests = new ArrayList<>();
    while (array.hasRemaining()) {
      requests.add(
          new Request(
              array.getInt(),
              (short) array.getInt() | Description.POLLERR | Description.POLLHUP | POLLNVAL));
    }
    await(call, any(call, requests), deadline, maskAddress);
    int count = 0;
    for (int i = 0; i < requests.size(); i++) {
      int ready = requests.get(i).answer(call.task());
      array.putShort(i * POLLFD_BYTES + REVENTS, (short) ready);
      count += ready == 0 ? 0 : 1;
    }
    call.memory().write(call.arg(0), bytes);
    return count;
  }

  private long select(Call call, TimeStruct time, long maskAddress) {
    int limit = Math.min(call.intArg(0), Spawner.MOST_DESCRIPTORS);
    int bytes = (limit + Long.SIZE - 1) / Long.SIZE * Long.BYTES;
    List<Request> requests = new ArrayList<>();
    for (int set = 0; set < SETS.size(); set++) {
      int events = SETS.get(set);
      if (call.arg(set + 1) != 0) {
        BitSet.valueOf(call.memory().read(call.arg(set + 1), bytes)).stream()
            .filter(number -> number < limit)
            .forEach(number -> requests.add(new Request(number, events)));
      }
    }
    if (requests.stream().anyMatch(request -> call.descriptors().find(request.number).isEmpty())) {
      throw Errno.EBADF.error();
    }
    Clocks clocks = call.kernel().clocks();
    Deadline asked = call.arg(4) == 0 ? Deadline.NEVER : clocks.after(time.read(call, call.arg(4)));
    try {
      await(call, any(call, requests), asked, maskAddress);
    } finally {
      call.memory().writeIfWanted(call.arg(4), time.bytes(clocks.until(asked)));
    }
    requests.removeIf(request -> request.answer(call.task()) == 0);
    for (int set = 0; set < SETS.size(); set++) {
      int events = SETS.get(set);
      BitSet ready = new BitSet();
      requests.stream()
          .filter(request -> request.events == events)
          .forEach(request -> ready.set(request.number));
      call.memory().writeIfWanted(call.arg(set + 1), Arrays.copyOf(ready.toByteArray(), bytes));
    }
    return requests.size();
  }
}
