package dev.ordeal.simulator.linux;

import static dev.ordeal.simulator.linux.Description.O_CLOEXEC;
import static dev.ordeal.simulator.linux.Description.O_WRONLY;
import static dev.ordeal.simulator.linux.OpenFile.O_ACCMODE;
import static dev.ordeal.simulator.linux.OpenFile.O_APPEND;
import static dev.ordeal.simulator.linux.OpenFile.O_CREAT;
import static dev.ordeal.simulator.linux.OpenFile.O_DIRECTORY;
import static dev.ordeal.simulator.linux.OpenFile.O_EXCL;
import static dev.ordeal.simulator.linux.OpenFile.O_NOFOLLOW;
import static dev.ordeal.simulator.linux.OpenFile.O_PATH;
import static dev.ordeal.simulator.linux.OpenFile.O_TRUNC;
import static dev.ordeal.simulator.linux.PathArgument.AT_FDCWD;
import static dev.ordeal.simulator.linux.PathArgument.at;
import static dev.ordeal.simulator.linux.PathArgument.plain;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Calls that open files, and those on their contents. */
final class FileCalls {
  private static final int O_TMPFILE = 0x400000;

  /** The other flags have their effect in the simulation. */
  private static final int REAL_FLAGS =
      O_ACCMODE | O_CREAT | O_TRUNC | O_APPEND | O_PATH | O_CLOEXEC;

  private static final int MFD_CLOEXEC = 1;
  private static final int MFD_ALLOW_SEALING = 2;
  private static final int RWF_HIPRI = 1;
  private static final int RWF_DSYNC = 2;
  private static final int RWF_SYNC = 4;
  private static final long PRESENT_POSITION = -1;
  private static final int F_DUPFD = 0;
  private static final int F_DUPFD_CLOEXEC = 1030;

  private final HostFiles files;
  private final PathResolver paths;
  private final FileChanges changes;

  /** By the numbers of their inodes. */
  private final Map<Long, Pipe> fifos = new TreeMap<>();

  FileCalls(HostFiles files, PathResolver paths, FileChanges changes) {
    this.files = files;
    this.paths = paths;
    this.changes = changes;
  }

  void register(CallTable table) {
    table.simulate(Sys.OPEN, call -> open(call, plain(call, 0), call.intArg(1), call.intArg(2)));
    table.simulate(Sys.OPENAT, call -> open(call, at(call, 0), call.intArg(2), call.intArg(3)));
    table.simulate(
        Sys.CREAT,
        call -> open(call, plain(call, 0), O_CREAT | O_TRUNC | O_WRONLY, call.intArg(1)));
    table.simulate(
        Sys.PREAD64, call -> seekable(call).readAt(call, IoVector.single(call), call.arg(3)));
    table.simulate(
        Sys.PREADV, call -> seekable(call).readAt(call, IoVector.several(call), call.arg(3)));
    table.simulate(
        Sys.PWRITE64, call -> seekable(call).writeAt(call, IoVector.single(call), call.arg(3)));
    table.simulate(
        Sys.PWRITEV, call -> seekable(call).writeAt(call, IoVector.several(call), call.arg(3)));
    table.simulate(Sys.PREADV2, FileCalls::readWithFlags);
    table.simulate(Sys.PWRITEV2, FileCalls::writeWithFlags);
    table.simulate(Sys.LSEEK, call -> seekable(call).seek(call, call.arg(1), call.intArg(2)));
    table.simulate(
        Sys.GETDENTS64,
        call -> call.description(0, OpenFolder.class, Errno.ENOTDIR).list(call, files, paths));
    table.simulate(Sys.TRUNCATE, this::truncate);
    table.simulate(Sys.FTRUNCATE, this::truncate);
    table.simulate(
        Sys.FALLOCATE,
        call -> regular(call).allocate(call, call.intArg(1), call.arg(2), call.arg(3)));
    table.simulate(Sys.FSYNC, this::force);
    table.simulate(Sys.FDATASYNC, this::force);
    table.simulate(Sys.SYNC, call -> changes.forceAll());
    table.simulate(Sys.SYNCFS, call -> changes.forceAll());
    table.simulate(Sys.FLOCK, LockCalls::flock);
    table.ignore(Sys.FADVISE64, Sys.READAHEAD, Sys.SYNC_FILE_RANGE);
    table.fail(Errno.ENOSYS, Sys.OPENAT2);
    CopyCalls.register(table);
    table.simulate(Sys.MEMFD_CREATE, this::createInMemory);
  }

  private long createInMemory(Call call) {
    if (call.has(1, ~(MFD_CLOEXEC | MFD_ALLOW_SEALING) & 0xffff_ffffL)) {
      throw Errno.EINVAL.error();
    }
    int number = (int) Errno.check(call.run());
    long inodeNumber = files.nextNumber();
    Inode file =
        new Inode(
            inodeNumber,
            inodeNumber,
            paths.unlisted("memfd:" + call.memory().readText(call.arg(0))));
    file.mode = Inode.S_IFREG | 0777;
    file.links = 0;
    file.stamps = Stamps.all(call.kernel().clocks().wall());
    file.owner = call.credentials().effective();
    call.descriptors()
        .put(
            number,
            new RegularFile(call.kernel(), changes, file, Description.O_RDWR),
            call.has(1, MFD_CLOEXEC));
    return number;
  }

  private static long readWithFlags(Call call) throws IOException {
    takeFlags(call);
    return call.arg(3) == PRESENT_POSITION
        ? call.description(0).read(call, IoVector.several(call))
        : seekable(call).readAt(call, IoVector.several(call), call.arg(3));
  }

  private static long writeWithFlags(Call call) throws IOException {
    int flags = takeFlags(call);
    IoVector from = IoVector.several(call);
    OptionalLong offset =
        call.arg(3) == PRESENT_POSITION ? OptionalLong.empty() : OptionalLong.of(call.arg(3));
    if (call.description(0) instanceof RegularFile file) {
      return file.write(
          call,
          from,
          offset,
          has(flags, RWF_SYNC) ? OpenFile.O_SYNC : has(flags, RWF_DSYNC) ? OpenFile.O_DSYNC : 0);
    }
    return offset.isEmpty()
        ? call.description(0).write(call, from)
        : seekable(call).writeAt(call, from, offset.getAsLong());
  }

  /** Returns the flags of preadv2(2) or pwritev2(2), and keeps them from the real call. */
  private static int takeFlags(Call call) {
    int flags = call.intArg(5);
    if ((flags & ~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC)) != 0) {
      throw call.kernel().refuse(call.sys() + " with the flags " + flags, Errno.EOPNOTSUPP);
    }
    call.setArg(5, 0);
    return flags;
  }

  private static OpenFile seekable(Call call) {
    return call.description(0, OpenFile.class, Errno.ESPIPE);
  }

  private static RegularFile regular(Call call) {
    return call.description(0, RegularFile.class, Errno.EINVAL);
  }

  private static boolean has(int flags, int wanted) {
    return (flags & wanted) == wanted;
  }

  private long open(Call call, PathArgument path, int given, int permissions) throws IOException {
    int flags =
        has(given, O_PATH) ? given & (O_PATH | O_CLOEXEC | O_DIRECTORY | O_NOFOLLOW) : given;
    if (has(flags, O_TMPFILE)) {
      throw Errno.EOPNOTSUPP.error();
    }
    boolean follows = !has(flags, O_NOFOLLOW) && !has(flags, O_CREAT | O_EXCL);
    Location found = paths.resolve(call, path, follows);
    call.kernel().clocks().opened(found.seen());
    if (found.unnamed().isPresent()) {
      return openAgain(call, found.unnamed().get(), has(flags, O_CLOEXEC));
    }
    if (found.generated().isPresent()
        && found.generated().get() instanceof GeneratedFile.Driver driver) {
      return has(flags, O_DIRECTORY) ? Errno.ENOTDIR.result() : driver.opener().open(call, flags);
    }
    if (isFifo(found)
        && !has(flags, O_PATH)
        && !has(flags, O_CREAT | O_EXCL)
        && !has(flags, O_DIRECTORY)) {
      requirePermission(call, found.existing(), flags);
      return fifos
          .computeIfAbsent(
              found.existing().number, number -> new Pipe(call.kernel(), found.existing()))
          .open(call, flags);
    }
    FileEvent event =
        found.inode().isEmpty()
            ? FileEvent.before(ProgramEvent.Kind.CREATE, found.real(), has(flags, O_CREAT))
            : FileEvent.before(
                ProgramEvent.Kind.TRUNCATE,
                found.real(),
                has(flags, O_TRUNC) && found.existing().size > 0);
    Location name = event.happens() ? paths.resolve(call, path, follows) : found;
    int number = (int) openReally(call, name, flags, permissions);
    call.descriptors()
        .put(
            number,
            describe(call.kernel(), files.find(name.real()).orElseThrow(), flags),
            has(flags, O_CLOEXEC));
    event.after();
    return number;
  }

  /** A FIFO of the real machine stays out of reach. */
  private static boolean isFifo(Location name) {
    return name.real().isWritable()
        && name.inode().filter(file -> file.type() == Description.S_IFIFO).isPresent();
  }

  private long openReally(Call call, Location name, int flags, int permissions) throws IOException {
    int mode = Inode.S_IFREG | call.process().files().masked(permissions);
    int realFlags = (flags & REAL_FLAGS & ~(name.inode().isPresent() ? O_CREAT : 0)) | O_NOFOLLOW;
    LongSupplier real =
        () ->
            call.run(
                Sys.OPENAT,
                AT_FDCWD,
                call.scratch(toOpen(name, flags).text()),
                realFlags,
                Inode.realPermissions(mode));
    if (has(flags, O_CREAT) && (name.inode().isEmpty() || has(flags, O_EXCL))) {
      return changes.create(call, name, mode, real);
    }
    Inode file = name.existing();
    if (has(flags, O_DIRECTORY) && !file.isFolder()) {
      throw Errno.ENOTDIR.error();
    }
    if (!has(flags, O_PATH) && !Device.NAMES.contains(name.real().text())) {
      checkAccess(call, file, flags);
    }
    if (file.isRegular()
        && (name.seen().endsWith(".so") || name.seen().contains(".so."))
        && !name.seen().startsWith("/etc/")) {
      files.addBinary(name.real());
    }
    if (file.isRegular() && has(flags, O_TRUNC)) {
      return changes.resize(file, 0, real);
    }
    long result = real.getAsLong();
    if (result == Errno.EACCES.result() && file.original.isPresent()) {
      throw new AccessDeniedException(file.content().text());
    }
    return Errno.check(result);
  }

  /** Only a reader ever gets a file of an image or of the user. */
  private static RealPath toOpen(Location name, int flags) {
    return (flags & (O_ACCMODE | O_TRUNC)) == 0 && name.inode().isPresent()
        ? name.existing().content()
        : name.real();
  }

  private void checkAccess(Call call, Inode file, int flags) throws IOException {
    if (!file.isRegular() && !file.isFolder()) {
      throw (file.isLink() ? Errno.ELOOP : Errno.ENXIO).error();
    }
    if (file.isFolder() && (flags & (O_ACCMODE | O_TRUNC | O_CREAT)) != 0) {
      throw Errno.EISDIR.error();
    }
    requirePermission(call, file, flags);
  }

  private void requirePermission(Call call, Inode file, int flags) throws IOException {
    if ((flags & (O_ACCMODE | O_TRUNC)) != 0) {
      changes.requireWritable(file.name);
      call.credentials().require(file, Credentials.WRITE);
      files.copyUp(file);
    }
    if ((flags & O_ACCMODE) != O_WRONLY) {
      call.credentials().require(file, Credentials.READ);
    }
  }

  private OpenFile describe(Kernel kernel, Inode file, int flags) {
    return switch (file.type()) {
      case Inode.S_IFDIR -> new OpenFolder(kernel, file, flags);
      case Inode.S_IFCHR -> new Device(kernel, file, flags);
      default -> {
        changes.watches().ofFile(file, Inotify.IN_OPEN);
        yield file.lineReader.isPresent()
            ? new LineSink(kernel, file, flags)
            : new RegularFile(kernel, changes, file, flags);
      }
    };
  }

  /** Opens a pipe or the console by a path such as {@code /dev/stderr}. */
  private static long openAgain(Call call, GeneratedFile.Unnamed link, boolean closesOnExec) {
    if (link.process() != call.process()) {
      if (link.description() instanceof Pollable stream) {
        return stream.addTo(call, closesOnExec);
      }
      throw call.kernel()
          .refuse("opening what another process has open without a name", Errno.EACCES);
    }
    int number =
        (int)
            Errno.check(
                call.run(
                    Sys.FCNTL, link.descriptor(), closesOnExec ? F_DUPFD_CLOEXEC : F_DUPFD, 0));
    call.descriptors().put(number, link.description(), closesOnExec);
    return number;
  }

  private long truncate(Call call) throws IOException {
    Inode before = toTruncate(call);
    FileEvent event =
        FileEvent.before(ProgramEvent.Kind.TRUNCATE, before.name, call.arg(1) < before.size);
    Inode file = toTruncate(call);
    if (call.sys() == Sys.TRUNCATE) {
      call.setArg(0, call.scratch(file.name.text()));
    }
    changes.resize(file, call.arg(1), call::run);
    event.after();
    return 0;
  }

  private Inode toTruncate(Call call) throws IOException {
    if (call.sys() == Sys.FTRUNCATE) {
      return call.description(0) instanceof LineSink sink ? sink.inode : regular(call).inode;
    }
    Location name = paths.target(call, plain(call, 0));
    checkAccess(call, name.existing(), O_WRONLY);
    return name.existing();
  }

  private long force(Call call) throws IOException {
    changes.force(
        call.description(0, OpenFile.class, Errno.EINVAL).inode,
        0,
        Long.MAX_VALUE,
        call.sys() == Sys.FSYNC);
    return 0;
  }
}
