package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.AuxiliaryVector;
import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Spawner;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.linux.ptrace.TracingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Starts a program of a container. The real kernel would take its loader from the real machine, so
 * it executes the image's loader instead, and this class maps the program as the kernel would have.
 */
final class ElfLoader {
  /** Clear of the heap, which the real kernel puts at its own place for movable programs. */
  private static final long BASE = 0x5550_0000_0000L;

  /** Older kernels put a loader's heap below the stack; a page here keeps the two apart. */
  private static final long GUARD = Cpu.CURRENT.abi().stackEnd() - 2 * Spawner.STACK_BYTES;

  private static final long PAGE = 4096;
  private static final int PROT_WRITE = 2;
  private static final int MAP_PRIVATE = 2;
  private static final int MAP_FIXED = 0x10;
  private static final int MAP_ANONYMOUS = 0x20;
  private static final int MAP_FIXED_NOREPLACE = 0x10_0000;
  private static final int FLAG_BITS = 3;

  /** Makes the real execve(2). */
  interface RealExec {
    AuxiliaryVector of(String path) throws IOException;
  }

  private final Call call;
  private final HostFiles files;
  private final Inode program;
  private final ElfFile elf;

  /** The loader, or the program itself if it has none. */
  private final Inode executed;

  private final ElfFile executedElf;

  /** Reads the program and its loader, or fails as execve(2) does. */
  ElfLoader(Call call, HostFiles files, PathResolver paths, Inode program) throws IOException {
    this.call = call;
    this.files = files;
    this.program = program;
    elf = Unsimulated.get(() -> ElfFile.read(files.path(program.content())));
    if (elf.loader().isPresent()) {
      elf.headersAddress();
      call.mention(elf.loader().get());
      executed = paths.target(call, PathArgument.of(elf.loader().get())).existing();
    } else {
      executed = program;
    }
    if (!executed.isExecutable()) {
      throw Errno.EACCES.error();
    }
    Path real = files.path(executed.content());
    executedElf = executed == program ? elf : Unsimulated.get(() -> ElfFile.read(real));
    if (executedElf.loader().isPresent()) {
      throw Errno.ENOEXEC.error();
    }
    if (!Unsimulated.get(() -> Files.isExecutable(real))) {
      files.copyUp(executed);
    }
  }

  /** Replaces the caller's program, which has asked for it by this name. */
  AuxiliaryVector exec(String name, RealExec real) throws IOException {
    // The kernel puts the path on the stack, so a real one would move all that lies there.
    long descriptor = Errno.check(open(executed));
    byte[] shown = Struct.text(name);
    String path = "/proc/self/fd/" + descriptor;
    AuxiliaryVector vector;
    try {
      vector = real.of("/".repeat(Math.max(0, shown.length - 1 - path.length())) + path);
    } catch (ErrnoException e) {
      call.run(Sys.CLOSE, descriptor);
      refuseNoexec(executed);
      throw e;
    }
    vector.setFileName(shown);
    if (executed != program) {
      long base = elf.isMovable() ? BASE : 0;
      call.clearScratch();
      long file = require(open(program));
      elf.loaded().forEach(segment -> map(file, segment, base + segment.address()));
      call.run(Sys.CLOSE, file);
      call.run(Sys.MMAP, GUARD, PAGE, 0, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, -1, 0);
      vector.setProgram(
          base + elf.headersAddress(),
          elf.segments().size(),
          base + elf.entry(),
          executedElf.entry());
    }
    return vector;
  }

  private long open(Inode file) {
    return call.open(file.content().text(), Description.O_CLOEXEC | OpenFile.O_NOFOLLOW);
  }

  private void map(long file, ElfFile.Segment segment, long address) {
    // ELF has the bits for reading, writing and executing in the opposite order.
    int protection = Integer.reverse(segment.flags()) >>> (Integer.SIZE - FLAG_BITS);
    long start = address & -PAGE;
    long dataEnd = address + segment.fileBytes();
    long zeros = segment.fileBytes() == 0 ? start : (dataEnd + PAGE - 1) & -PAGE;
    long end = address + segment.memoryBytes();
    if (zeros > start) {
      require(
          call.run(
              Sys.MMAP,
              start,
              zeros - start,
              protection,
              MAP_PRIVATE | MAP_FIXED,
              file,
              segment.offset() & -PAGE));
      if (end > dataEnd && (protection & PROT_WRITE) != 0) {
        call.memory().write(dataEnd, new byte[(int) (zeros - dataEnd)]);
      }
    }
    if (end > zeros) {
      require(
          call.run(
              Sys.MMAP,
              zeros,
              end - zeros,
              protection,
              MAP_PRIVATE | MAP_FIXED | MAP_ANONYMOUS,
              -1,
              0));
    }
  }

  /** The old program is gone, so nobody could take an error. */
  private long require(long result) {
    if (result < 0) {
      refuseNoexec(program);
      throw new TracingException(
          "loading " + program.name.fileName() + " failed with error " + -result);
    }
    return result;
  }

  private void refuseNoexec(Inode file) {
    Optional<String> mount =
        Unsimulated.get(() -> MachineAdvice.noexecMount(files.path(file.content())));
    if (mount.isPresent()) {
      throw new TracingException(
          file.name.fileName()
              + " lies in "
              + mount.get()
              + " of this machine, which is mounted with noexec: mount it with exec, or "
              + (file.original.isPresent()
                  ? "move its files; XDG_CACHE_HOME moves the images"
                  : MachineAdvice.OTHER_FOLDER));
    }
  }
}
