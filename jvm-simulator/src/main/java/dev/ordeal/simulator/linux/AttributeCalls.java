package dev.ordeal.simulator.linux;

import static dev.ordeal.simulator.linux.PathArgument.AT_EMPTY_PATH;
import static dev.ordeal.simulator.linux.PathArgument.AT_FDCWD;
import static dev.ordeal.simulator.linux.PathArgument.AT_SYMLINK_NOFOLLOW;
import static dev.ordeal.simulator.linux.PathArgument.at;
import static dev.ordeal.simulator.linux.PathArgument.plain;

import dev.ordeal.simulator.linux.ptrace.Abi;
import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumSet;

/** Calls that read or set what stat(2) shows. None shows the real file system. */
final class AttributeCalls {
  private static final Abi.Stat STAT = Cpu.CURRENT.abi().stat();
  private static final int ST_SIZE = 48;
  private static final int STATFS_BYTES = 120;
  private static final int TIME_BYTES = 16;

  private static final int SECTOR_BYTES = 512;
  static final int DEVICE = 1;

  /** InnoDB does not force a log that is on the device of {@code /dev/shm}. */
  static final int MEMORY_DEVICE = 2;

  private static final long EXT4_MAGIC = 0xef53;
  private static final long PROC_MAGIC = 0x9fa0;
  private static final long SYSFS_MAGIC = 0x6265_6572;
  private static final long CGROUP2_MAGIC = 0x6367_7270;
  private static final long BLOCKS = 1 << 28;
  private static final long INODES = 1 << 20;
  private static final long NAME_MAX = 255;
  private static final long NANOS = 1_000_000_000;
  private static final long UTIME_NOW = (1 << 30) - 1;
  private static final long UTIME_OMIT = (1 << 30) - 2;
  private static final int AT_EACCESS = 0x200;
  private static final int GROUP_EXECUTES = 010;
  private static final int NANOS_PER_MICRO = 1000;

  private final HostFiles files;
  private final PathResolver paths;
  private final FileChanges changes;

  AttributeCalls(HostFiles files, PathResolver paths, FileChanges changes) {
    this.files = files;
    this.paths = paths;
    this.changes = changes;
  }

  void register(CallTable table) {
    table.simulate(Sys.STAT, call -> stat(call, named(call, 0), call.arg(1)));
    table.simulate(Sys.LSTAT, call -> stat(call, named(call, AT_SYMLINK_NOFOLLOW), call.arg(1)));
    table.simulate(Sys.FSTAT, call -> stat(call, opened(call), call.arg(1)));
    table.simulate(Sys.NEWFSTATAT, call -> stat(call, namedAt(call, call.intArg(3)), call.arg(2)));
    table.simulate(Sys.STATFS, call -> space(call, named(call, 0)));
    table.simulate(Sys.FSTATFS, call -> space(call, opened(call)));
    table.simulate(
        Sys.ACCESS, call -> access(call.credentials().real(), named(call, 0), call.intArg(1)));
    table.simulate(
        Sys.FACCESSAT, call -> access(call.credentials().real(), namedAt(call, 0), call.intArg(2)));
    table.simulate(
        Sys.FACCESSAT2,
        call ->
            access(
                call.has(3, AT_EACCESS) ? call.credentials() : call.credentials().real(),
                namedAt(call, call.intArg(3)),
                call.intArg(2)));
    table.simulate(Sys.CHMOD, call -> setMode(call, named(call, 0), call.intArg(1)));
    table.simulate(Sys.FCHMOD, call -> setMode(call, opened(call), call.intArg(1)));
    table.simulate(Sys.FCHMODAT, call -> setMode(call, namedAt(call, 0), call.intArg(2)));
    table.simulate(Sys.CHOWN, call -> setOwner(call, named(call, 0), 1));
    table.simulate(Sys.LCHOWN, call -> setOwner(call, named(call, AT_SYMLINK_NOFOLLOW), 1));
    table.simulate(Sys.FCHOWN, call -> setOwner(call, opened(call), 1));
    table.simulate(Sys.FCHOWNAT, call -> setOwner(call, namedAt(call, call.intArg(4)), 2));
    table.simulate(Sys.UTIMENSAT, this::setTime);
    table.simulate(Sys.UTIME, call -> setOldTimes(call, named(call, 0), call.arg(1)));
    table.simulate(Sys.UTIMES, call -> setOldTimes(call, named(call, 0), call.arg(1)));
    table.simulate(
        Sys.FUTIMESAT,
        call -> setOldTimes(call, call.arg(1) == 0 ? opened(call) : namedAt(call, 0), call.arg(2)));
    table.fail(Errno.ENOSYS, Sys.STATX, Sys.FCHMODAT2);
    table.fail(Errno.EOPNOTSUPP, EnumSet.range(Sys.SETXATTR, Sys.FREMOVEXATTR).toArray(Sys[]::new));
  }

  private Inode named(Call call, int flags) throws IOException {
    return find(call, plain(call, 0), flags);
  }

  private Inode namedAt(Call call, int flags) throws IOException {
    PathArgument path = at(call, 0);
    if (path.text().isEmpty() && (flags & AT_EMPTY_PATH) != 0) {
      return path.folder() == AT_FDCWD ? call.process().files().folder() : opened(call);
    }
    return find(call, path, flags);
  }

  private Inode find(Call call, PathArgument path, int flags) throws IOException {
    Location found = paths.resolve(call, path, (flags & AT_SYMLINK_NOFOLLOW) == 0);
    if (found.inode().isPresent()) {
      return found.existing();
    }
    if (found.generated().isPresent() && (flags & AT_SYMLINK_NOFOLLOW) != 0) {
      return owned(call, Inode.withoutFile(Inode.S_IFLNK, 1));
    }
    return owned(call, found.unnamed().orElseThrow(Errno.ENOENT::error).description().attributes());
  }

  private static Inode opened(Call call) {
    return owned(call, call.description(0).attributes());
  }

  /** A pipe, a socket or the like belongs to whoever asks. */
  private static Inode owned(Call call, Inode file) {
    if (file.name.text().isEmpty()) {
      file.owner = call.credentials().effective();
    }
    return file;
  }

  private long stat(Call call, Inode file, long address) {
    byte[] bytes = new byte[STAT.bytes()];
    long device = paths.mounts().device(file.name);
    ByteBuffer stat = Struct.wrap(bytes).putLong(device).putLong(file.number);
    stat.putInt(STAT.links(), file.links)
        .putInt(STAT.mode(), file.mode)
        .putInt(STAT.user(), file.owner.user())
        .putInt(STAT.group(), file.owner.group());
    stat.position(ST_SIZE)
        .putLong(file.size)
        .putLong(Inode.BLOCK_BYTES)
        .putLong((file.size + SECTOR_BYTES - 1) / SECTOR_BYTES);
    for (long nanos :
        new long[] {file.stamps.accessed(), file.stamps.modified(), file.stamps.changed()}) {
      stat.putLong(Math.floorDiv(nanos, NANOS)).putLong(Math.floorMod(nanos, NANOS));
    }
    call.memory().write(address, bytes);
    return 0;
  }

  private long space(Call call, Inode file) {
    long free = changes.isFull(file.name) ? 0 : BLOCKS / 2;
    byte[] fields =
        Struct.longs(
            kindOfFileSystem(file),
            Inode.BLOCK_BYTES,
            BLOCKS,
            free,
            free,
            INODES,
            INODES / 2,
            DEVICE,
            NAME_MAX,
            Inode.BLOCK_BYTES);
    call.memory().write(call.arg(1), Arrays.copyOf(fields, STATFS_BYTES));
    return 0;
  }

  private long kindOfFileSystem(Inode file) {
    String path =
        file.name.area() == RealPath.Area.GENERATED && files.isNamed(file) ? paths.seen(file) : "";
    if (RealPath.isWithin(path, "/sys")) {
      return RealPath.isWithin(path, "/sys/fs/cgroup") ? CGROUP2_MAGIC : SYSFS_MAGIC;
    }
    return RealPath.isWithin(path, "/proc") ? PROC_MAGIC : EXT4_MAGIC;
  }

  private long access(Credentials caller, Inode file, int mode) {
    if ((mode & Credentials.WRITE) != 0
        && !paths.mounts().isWritable(file.name)
        && file.type() != Inode.S_IFCHR) {
      throw Errno.EROFS.error();
    }
    caller.require(file, mode);
    return 0;
  }

  private long setMode(Call call, Inode file, int permissions) {
    changes.requireWritable(file.name);
    if (file.isLink()) {
      throw Errno.EOPNOTSUPP.error();
    }
    if (file.lineReader.isPresent()) {
      return 0;
    }
    Credentials caller = call.credentials();
    caller.requireOwner(file);
    file.mode = file.type() | (permissions & Inode.PERMISSIONS);
    if (!caller.isIn(file.owner.group()) && !caller.capabilities().has(Capabilities.FSETID)) {
      file.mode &= ~Inode.S_ISGID;
    }
    changes.attributesSet(file);
    return files.isNamed(file) && file.original.isEmpty()
        ? call.run(
            Sys.FCHMODAT,
            AT_FDCWD,
            call.scratch(file.name.text()),
            Inode.realPermissions(file.mode))
        : 0;
  }

  private long setOwner(Call call, Inode file, int userIndex) {
    changes.requireWritable(file.name);
    int user = call.intArg(userIndex);
    int group = call.intArg(userIndex + 1);
    Owner next = new Owner(Ids.or(user, file.owner.user()), Ids.or(group, file.owner.group()));
    if ((user != Ids.UNCHANGED || group != Ids.UNCHANGED)
        && !call.credentials().mayGive(file, next)) {
      throw Errno.EPERM.error();
    }
    file.owner = next;
    if (!file.isFolder()) {
      file.mode &= ~(Inode.S_ISUID | ((file.mode & GROUP_EXECUTES) == 0 ? 0 : Inode.S_ISGID));
    }
    changes.attributesSet(file);
    return 0;
  }

  private long setTime(Call call) throws IOException {
    Inode file = call.arg(1) == 0 ? opened(call) : namedAt(call, call.intArg(3));
    return setTimes(
        call,
        file,
        call.arg(2) == 0 ? bothNow() : call.memory().struct(call.arg(2), 2 * TIME_BYTES));
  }

  private static ByteBuffer bothNow() {
    return Struct.wrap(Struct.longs(0, UTIME_NOW, 0, UTIME_NOW));
  }

  /** Answers the calls that have seconds or microseconds. */
  private long setOldTimes(Call call, Inode file, long address) {
    if (address == 0) {
      return setTimes(call, file, bothNow());
    }
    boolean hasMicros = call.sys() != Sys.UTIME;
    ByteBuffer given = call.memory().struct(address, hasMicros ? 2 * TIME_BYTES : TIME_BYTES);
    ByteBuffer times = Struct.of(2 * TIME_BYTES);
    while (given.hasRemaining()) {
      times.putLong(given.getLong()).putLong(hasMicros ? given.getLong() * NANOS_PER_MICRO : 0);
    }
    return setTimes(call, file, times.flip());
  }

  private long setTimes(Call call, Inode file, ByteBuffer times) {
    if (areBoth(times, UTIME_OMIT)) {
      return 0;
    }
    changes.requireWritable(file.name);
    if (!areBoth(times, UTIME_NOW)) {
      call.credentials().requireOwner(file);
    } else if (!call.credentials().actsAsOwner(file)) {
      call.credentials().require(file, Credentials.WRITE);
    }
    long now = call.kernel().clocks().wall();
    long accessed = nextTime(times, file.stamps.accessed(), now);
    long modified = nextTime(times, file.stamps.modified(), now);
    file.stamps = new Stamps(accessed, modified, now);
    changes.attributesSet(file);
    return 0;
  }

  private static boolean areBoth(ByteBuffer times, long nanos) {
    return times.getLong(Long.BYTES) == nanos && times.getLong(TIME_BYTES + Long.BYTES) == nanos;
  }

  private static long nextTime(ByteBuffer times, long old, long now) {
    long seconds = times.getLong();
    long nanos = times.getLong();
    if (nanos == UTIME_OMIT || nanos == UTIME_NOW) {
      return nanos == UTIME_OMIT ? old : now;
    }
    if (nanos < 0 || nanos >= NANOS) {
      throw Errno.EINVAL.error();
    }
    return seconds * NANOS + nanos;
  }
}
