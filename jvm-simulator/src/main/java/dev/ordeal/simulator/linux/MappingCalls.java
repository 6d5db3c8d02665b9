package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;

/**
 * Calls that map memory. The real kernel runs them, and the disk learns which files they can
 * change.
 */
final class MappingCalls {
  private static final int PROT_WRITE = 2;
  private static final int MAP_SHARED = 1;
  private static final int MAP_ANONYMOUS = 0x20;
  private static final int MS_SYNC = 4;

  /**
   * Memory that is shared with a file that is open for writing.
   *
   * @param writes whether it was mapped for writing. The simulation does not see a write to memory,
   *     so it moves the file's times when such memory is mapped or synced.
   */
  record Mapping(Inode file, long start, long end, long offset, boolean writes) {
    private Mapping within(long from, long to) {
      long first = Math.max(start, from);
      return new Mapping(file, first, Math.min(end, to), offset + first - start, writes);
    }

    private long length() {
      return end - start;
    }
  }

  private final FileChanges changes;

  MappingCalls(FileChanges changes) {
    this.changes = changes;
  }

  void register(CallTable table) {
    table.simulateWith(Sys.MMAP, 3, MAP_SHARED, this::map);
    table.simulateWith(Sys.MPROTECT, 2, PROT_WRITE, this::protect);
    table.simulate(Sys.MREMAP, this::move);
    table.simulate(Sys.MSYNC, this::force);
    table.simulate(Sys.MINCORE, MappingCalls::residentPages);
    table.harmless(Sys.MUNMAP, Sys.MADVISE);
  }

  /** Every page counts as resident, since the truth depends on the real machine. */
  private static long residentPages(Call call) {
    Errno.check(call.run());
    byte[] pages =
        new byte[Math.toIntExact((call.arg(1) + Inode.BLOCK_BYTES - 1) / Inode.BLOCK_BYTES)];
    Arrays.fill(pages, (byte) 1);
    return call.reply(2, pages);
  }

  private long map(Call call) throws IOException {
    long start = Errno.check(call.run());
    long end = start + call.arg(1);
    forget(call, start, end);
    if (!call.has(3, MAP_ANONYMOUS)
        && call.description(4) instanceof RegularFile open
        && open.writes()) {
      add(call, new Mapping(open.inode, start, end, call.arg(5), call.has(2, PROT_WRITE)));
      if (call.has(2, PROT_WRITE)) {
        changes.mapped(open.inode);
        changes.modified(open.inode);
      }
    }
    return start;
  }

  private long protect(Call call) throws IOException {
    for (Mapping part : named(call)) {
      changes.mapped(part.file);
    }
    return call.pass();
  }

  private long move(Call call) {
    List<Mapping> old = named(call);
    long start = Errno.check(call.run());
    forget(call, call.arg(0), call.arg(0) + call.arg(1));
    forget(call, start, start + call.arg(2));
    old.stream()
        .findFirst()
        .ifPresent(part ->
            add(
                call,
                new Mapping(part.file, start, start + call.arg(2), part.offset, part.writes)));
    return start;
  }

  private long force(Call call) throws IOException {
    // Without flags, the real call only checks the range.
    Errno.check(call.run(Sys.MSYNC, call.arg(0), call.arg(1), 0));
    for (Mapping part : named(call)) {
      if (part.writes) {
        changes.modified(part.file);
      }
      if (call.has(2, MS_SYNC) && part.file.links > 0) {
        changes.force(part.file, part.offset, part.offset + part.length(), false);
      }
    }
    return 0;
  }

  /** Returns the parts of mappings within the range in the first two arguments. */
  private static List<Mapping> named(Call call) {
    return call.process().files().mappings().values().stream()
        .map(each -> each.within(call.arg(0), call.arg(0) + call.arg(1)))
        .filter(part -> part.length() > 0)
        .toList();
  }

  private static void add(Call call, Mapping mapping) {
    if (mapping.length() > 0) {
      call.process().files().mappings().put(mapping.start, mapping);
    }
  }

  private static void forget(Call call, long from, long to) {
    NavigableMap<Long, Mapping> all = call.process().files().mappings();
    for (Mapping old : List.copyOf(all.headMap(to).values())) {
      all.remove(old.start);
      add(call, old.within(old.start, from));
      add(call, old.within(to, old.end));
    }
  }
}
