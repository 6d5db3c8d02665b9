package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.MemoryFile;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The shared memory of System V. The real machine's segments are out of reach, and these end with
 * their program.
 */
final class SharedMemoryCalls {
  private static final int IPC_PRIVATE = 0;
  private static final int IPC_CREAT = 0x200;
  private static final int IPC_EXCL = 0x400;
  private static final int IPC_RMID = 0;
  private static final int IPC_STAT = 2;
  private static final int SHM_RDONLY = 0x1000;
  private static final int PROT_READ = 1;
  private static final int PROT_WRITE = 2;
  private static final int MAP_SHARED = 1;
  private static final int MAP_FIXED_NOREPLACE = 0x10_0000;
  private static final int SHMID_DS_BYTES = 112;
  private static final int SHM_SEGSZ = 48;
  private static final int SHM_NATTCH = 88;

  private record Segment(int id, int key, long size, MemoryFile memory) {}

  private final List<Segment> segments = new ArrayList<>();

  void register(CallTable table) {
    table.simulate(Sys.SHMGET, this::get);
    table.simulate(Sys.SHMAT, this::attach);
    table.simulate(Sys.SHMDT, this::detach);
    table.simulate(Sys.SHMCTL, this::control);
  }

  void removeAll() {
    List.copyOf(segments).forEach(this::remove);
  }

  private void remove(Segment segment) {
    segments.remove(segment);
    segment.memory.close();
  }

  private long get(Call call) {
    int key = call.intArg(0);
    if (key != IPC_PRIVATE) {
      for (Segment segment : segments) {
        if (segment.key == key) {
          return call.has(2, IPC_CREAT) && call.has(2, IPC_EXCL)
              ? Errno.EEXIST.result()
              : segment.id;
        }
      }
      if (!call.has(2, IPC_CREAT)) {
        throw Errno.ENOENT.error();
      }
    }
    if (call.arg(1) <= 0) {
      throw Errno.EINVAL.error();
    }
    Segment segment =
        new Segment(
            call.kernel().nextId(),
            key,
            call.arg(1),
            call.kernel().spawner().createMemory(call.arg(1)));
    segments.add(segment);
    return segment.id;
  }

  private Segment segment(Call call) {
    return segments.stream()
        .filter(each -> each.id == call.intArg(0))
        .findFirst()
        .orElseThrow(Errno.EINVAL::error);
  }

  private long attach(Call call) {
    Segment segment = segment(call);
    long file = Errno.check(call.open(segment.memory.path(), Description.O_RDWR));
    int protection = call.has(2, SHM_RDONLY) ? PROT_READ : PROT_READ | PROT_WRITE;
    int flags = call.arg(1) == 0 ? MAP_SHARED : MAP_SHARED | MAP_FIXED_NOREPLACE;
    long address = call.run(Sys.MMAP, call.arg(1), segment.size, protection, flags, file);
    call.run(Sys.CLOSE, file);
    return address;
  }

  private long detach(Call call) throws IOException {
    SharedMapping mapping =
        SharedMapping.of(call.process()).stream()
            .filter(each -> each.start() == call.arg(0))
            .findFirst()
            .orElseThrow(Errno.EINVAL::error);
    return call.run(Sys.MUNMAP, mapping.start(), mapping.end() - mapping.start());
  }

  private long control(Call call) throws IOException {
    Segment segment = segment(call);
    switch (call.intArg(1)) {
      case IPC_RMID -> remove(segment);
      case IPC_STAT ->
          call.reply(
              2,
              Struct.of(SHMID_DS_BYTES)
                  .putInt(segment.key)
                  .putInt(call.credentials().effective().user())
                  .putInt(call.credentials().effective().group())
                  .putLong(SHM_SEGSZ, segment.size)
                  .putLong(SHM_NATTCH, attachments(call.kernel(), segment))
                  .array());
      default -> throw call.kernel().refuse("shmctl " + call.intArg(1), Errno.EINVAL);
    }
    return 0;
  }

  private static long attachments(Kernel kernel, Segment segment) throws IOException {
    long inode =
        (Long)
            Unsimulated.get(() -> Files.getAttribute(Path.of(segment.memory.path()), "unix:ino"));
    long count = 0;
    for (LinuxProcess process : kernel.processes()) {
      if (!process.isEnded()) {
        count += SharedMapping.of(process).stream().filter(each -> each.inode() == inode).count();
      }
    }
    return count;
  }
}
