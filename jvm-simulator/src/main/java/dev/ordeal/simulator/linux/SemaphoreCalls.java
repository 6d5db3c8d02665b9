package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The semaphores of System V. They end with their program. */
final class SemaphoreCalls {
  private static final int IPC_PRIVATE = 0;
  private static final int IPC_CREAT = 0x200;
  private static final int IPC_EXCL = 0x400;
  private static final int IPC_NOWAIT = 0x800;
  private static final int SEM_UNDO = 0x1000;
  private static final int IPC_RMID = 0;
  private static final int IPC_SET = 1;
  private static final int IPC_STAT = 2;
  private static final int GETPID = 11;
  private static final int GETVAL = 12;
  private static final int GETALL = 13;
  private static final int SETVAL = 16;
  private static final int SETALL = 17;
  private static final int MOST_IN_SET = 32_000;
  private static final int MOST_OPERATIONS = 500;
  private static final int SEMBUF_BYTES = 6;
  private static final int SEMID_DS_BYTES = Cpu.CURRENT.abi().semaphoreSet().bytes();
  private static final int SEM_OTIME = 48;
  private static final int SEM_NSEMS = Cpu.CURRENT.abi().semaphoreSet().count();

  private static final class Semaphore {
    /** What to add when a process ends, by its id. */
    final Map<Integer, Integer> undo = new TreeMap<>();

    int value;
    int lastProcess;
    long lastOperationSeconds;

    void set(LinuxProcess process, int wanted) {
      if (wanted < 0 || wanted > Short.MAX_VALUE) {
        throw Errno.ERANGE.error();
      }
      value = wanted;
      lastProcess = process.id();
      undo.clear();
    }

    void undoAtExit(LinuxProcess process, int change) {
      if (!undo.containsKey(process.id())) {
        process.atExit(() -> {
          value = Math.max(0, value + undo.getOrDefault(process.id(), 0));
          undo.remove(process.id());
        });
      }
      undo.merge(process.id(), -change, Integer::sum);
    }
  }

  private record SemaphoreSet(int id, int key, List<Semaphore> members) {
    Semaphore member(int index, Errno otherwise) {
      if (index < 0 || index >= members.size()) {
        throw otherwise.error();
      }
      return members.get(index);
    }
  }

  private record Operation(Semaphore semaphore, int change, int flags) {}

  private final List<SemaphoreSet> sets = new ArrayList<>();

  void register(CallTable table) {
    table.simulate(Sys.SEMGET, this::get);
    table.simulate(Sys.SEMOP, call -> operate(call, Deadline.NEVER));
    table.simulate(Sys.SEMTIMEDOP, call -> operate(call, TimeStruct.TIMESPEC.timeOut(call, 3)));
    table.simulate(Sys.SEMCTL, this::control);
  }

  private long get(Call call) {
    int key = call.intArg(0);
    int count = call.intArg(1);
    for (SemaphoreSet set : sets) {
      if (key != IPC_PRIVATE && set.key == key) {
        if (call.has(2, IPC_CREAT) && call.has(2, IPC_EXCL)) {
          throw Errno.EEXIST.error();
        }
        return count > set.members.size() ? Errno.EINVAL.result() : set.id;
      }
    }
    if (key != IPC_PRIVATE && !call.has(2, IPC_CREAT)) {
      throw Errno.ENOENT.error();
    }
    if (count <= 0 || count > MOST_IN_SET) {
      throw Errno.EINVAL.error();
    }
    int id = call.kernel().nextId();
    sets.add(new SemaphoreSet(id, key, Stream.generate(Semaphore::new).limit(count).toList()));
    return id;
  }

  private SemaphoreSet named(Call call) {
    return sets.stream()
        .filter(each -> each.id == call.intArg(0))
        .findFirst()
        .orElseThrow(Errno.EINVAL::error);
  }

  private long operate(Call call, Deadline deadline) {
    SemaphoreSet set = named(call);
    if (call.intArg(2) < 1 || call.intArg(2) > MOST_OPERATIONS) {
      throw Errno.EINVAL.error();
    }
    ByteBuffer array = call.memory().struct(call.arg(1), call.intArg(2) * SEMBUF_BYTES);
    List<Operation> operations = new ArrayList<>();
    while (array.hasRemaining()) {
      operations.add(
          new Operation(
              set.member(array.getChar(), Errno.EFBIG), array.getShort(), array.getShort()));
    }
    call.task()
        .await(
            () ->
                !sets.contains(set)
                    || firstBlocked(operations)
                        .filter(each -> (each.flags & IPC_NOWAIT) == 0)
                        .isEmpty(),
            deadline);
    if (!sets.contains(set) || firstBlocked(operations).isPresent()) {
      throw (sets.contains(set) ? Errno.EAGAIN : Errno.EIDRM).error();
    }
    for (Operation each : operations) {
      each.semaphore.value += each.change;
      each.semaphore.lastProcess = call.process().id();
      each.semaphore.lastOperationSeconds = call.kernel().clocks().wall() / TimeStruct.SECOND;
      if ((each.flags & SEM_UNDO) != 0) {
        each.semaphore.undoAtExit(call.process(), each.change);
      }
    }
    call.kernel().wakeReady();
    return 0;
  }

  /** The operations of one call take effect together, or not at all. */
  private static Optional<Operation> firstBlocked(List<Operation> operations) {
    Map<Semaphore, Integer> changes = new HashMap<>();
    for (Operation each : operations) {
      int value = each.semaphore.value + changes.merge(each.semaphore, each.change, Integer::sum);
      if (value < 0 || (each.change == 0 && value != 0)) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  private long control(Call call) {
    SemaphoreSet set = named(call);
    int bytes = set.members.size() * Short.BYTES;
    switch (call.intArg(2)) {
      case GETVAL -> {
        return set.member(call.intArg(1), Errno.EINVAL).value;
      }
      case GETPID -> {
        return set.member(call.intArg(1), Errno.EINVAL).lastProcess;
      }
      case GETALL -> {
        ByteBuffer values = Struct.of(bytes);
        set.members.forEach(each -> values.putShort((short) each.value));
        call.reply(3, Struct.bytes(values));
      }
      case SETVAL -> set.member(call.intArg(1), Errno.EINVAL).set(call.process(), call.intArg(3));
      case SETALL -> {
        ByteBuffer values = call.memory().struct(call.arg(3), bytes);
        set.members.forEach(each -> each.set(call.process(), values.getShort()));
      }
      case IPC_STAT -> call.reply(3, status(set));
      case IPC_SET -> {} // Every user may use every set.
      case IPC_RMID -> sets.remove(set);
      default -> throw call.kernel().refuse("semctl " + call.intArg(2), Errno.EINVAL);
    }
    call.kernel().wakeReady();
    return 0;
  }

  private static byte[] status(SemaphoreSet set) {
    long used =
        set.members.stream().mapToLong(each -> each.lastOperationSeconds).max().orElseThrow();
    return Struct.bytes(
        Struct.of(SEMID_DS_BYTES)
            .putInt(set.key)
            .putLong(SEM_OTIME, used)
            .putLong(SEM_NSEMS, set.members.size()));
  }
}
