package dev.ordeal.simulator.linux;

import static dev.ordeal.simulator.linux.PathArgument.AT_FDCWD;

import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.process.DiskAction;
import dev.ordeal.simulator.process.DiskChanges;
import dev.ordeal.simulator.process.ForceRequest;
import dev.ordeal.simulator.process.HostDisk;
import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * Changes real files for a program, and tells the disk. It lets nothing change outside the host.
 */
final class FileChanges {
  /** Tells a disk of a change that is about to be made. */
  private interface Announcement {
    DiskAction to(DiskChanges disk) throws IOException;
  }

  private final HostKernel kernel;
  private final HostFiles files;
  private final Mounts mounts;
  private final HostDisk disk;
  private final WatchCalls watches;
  private boolean hasRefused;
  private boolean hasFailed;

  FileChanges(HostKernel kernel, HostFiles files, Mounts mounts) {
    this.mounts = mounts;
    this.kernel = kernel;
    this.files = files;
    this.disk = kernel.disk();
    watches = new WatchCalls(files);
  }

  WatchCalls watches() {
    return watches;
  }

  /** Returns whether the program has got an error of a full or failing disk. */
  boolean hasFailed() {
    return hasFailed;
  }

  /** Fails with EROFS outside the host's own folders. */
  void requireWritable(RealPath name) {
    if (!mounts.isWritable(name)) {
      boolean isNews =
          !hasRefused && name.area() == RealPath.Area.OUTSIDE && files.container().isEmpty();
      hasRefused |= isNews;
      throw isNews
          ? kernel.refuse("changes outside the node's folder (" + name.text() + ")", Errno.EROFS)
          : Errno.EROFS.error();
    }
  }

  /** Fails unless the caller may add or remove this name. */
  private void prepareChange(Call call, Location name) throws IOException {
    requireWritable(name.folder().name);
    requireWritable(name.real());
    call.credentials().require(name.folder(), Credentials.WRITE);
    if (name.inode().isPresent()) {
      if ((name.folder().mode & Inode.S_ISVTX) != 0
          && !call.credentials().actsAsOwner(name.folder())) {
        call.credentials().requireOwner(name.existing());
      }
      if (mounts.isBusy(name.seen())) {
        throw Errno.EBUSY.error();
      }
    }
    files.copyUp(name.folder());
  }

  private void prepareNew(Call call, Location name) throws IOException {
    if (name.inode().isPresent()) {
      throw Errno.EEXIST.error();
    }
    prepareChange(call, name);
  }

  /** The real kernel does not know of the lower files in a folder. */
  private void prepareRemoval(Inode file) throws IOException {
    InodeTable table = files.table(file.name);
    if (!table.lowerEntries(file).isEmpty()) {
      throw Errno.ENOTEMPTY.error();
    }
    table.copyTree(file);
  }

  /** Returns the disk that holds a file, which is another host's for some shared volumes. */
  private HostDisk diskOf(RealPath name) {
    return files.table(name).disk();
  }

  // ---- names

  /** Creates a file of any type by a real call, and returns the result of that. */
  long create(Call call, Location name, int mode, LongSupplier realCall) throws IOException {
    prepareNew(call, name);
    if ((mode & Inode.S_IFMT) == Inode.S_IFDIR) {
      requireSpace(name.real());
    }
    long result =
        change(name.real(), changes -> changes.creating(files.path(name.real())), realCall);
    Inode file = files.find(name.real()).orElseThrow();
    file.mode = mode | (file.isFolder() ? name.folder().mode & Inode.S_ISGID : 0);
    file.owner = call.credentials().ownerIn(name.folder());
    file.stamps = Stamps.all(kernel.clocks().wall());
    modified(name.folder());
    watches.created(name, file);
    return result;
  }

  void link(Call call, Location from, Location to) throws IOException {
    Inode file = from.existing();
    prepareNew(call, to);
    requireSameMount(from.real(), to.real());
    files.copyUp(file);
    change(
        to.real(),
        changes -> changes.creating(files.path(to.real())),
        () -> run(call, Sys.LINKAT, from, to));
    files.table(to.real()).linked(file, to.real());
    watches.created(to, file);
    changed(file);
    modified(to.folder());
  }

  /** Takes the flags of unlinkat(2). */
  void delete(Call call, int flags, Location name) throws IOException {
    name.existing();
    prepareChange(call, name);
    prepareRemoval(name.existing());
    change(
        name.real(),
        changes -> changes.deleting(files.path(name.real())),
        () -> call.run(Sys.UNLINKAT, AT_FDCWD, call.scratch(name.real().text()), flags));
    files.table(name.real()).deleted(name.real());
    watches.deleted(name);
    changed(name.existing());
    modified(name.folder());
  }

  void rename(Call call, Location from, Location to) throws IOException {
    from.existing();
    requireSameMount(from.folder().name, to.folder().name);
    prepareChange(call, from);
    prepareChange(call, to);
    if (!from.inode().equals(to.inode())) {
      files.table(from.real()).copyTree(from.existing());
      if (to.inode().isPresent()) {
        if (to.existing().isFolder() && !from.existing().isFolder()) {
          throw Errno.EISDIR.error();
        }
        prepareRemoval(to.existing());
      }
      change(
          to.real(),
          changes -> changes.renaming(files.path(from.real()), files.path(to.real())),
          () -> run(call, Sys.RENAMEAT, from, to));
      files.table(to.real()).renamed(from.real(), to.real());
      watches.renamed(from, to);
      changed(from.existing());
      to.inode().ifPresent(this::changed);
      modified(from.folder());
      modified(to.folder());
    }
  }

  private static long run(Call call, Sys how, Location from, Location to) {
    return call.run(
        how, AT_FDCWD, call.scratch(from.real().text()), AT_FDCWD, call.scratch(to.real().text()));
  }

  private void requireSameMount(RealPath from, RealPath to) {
    if (from.area() != to.area()
        || files.table(from) != files.table(to)
        || mounts.device(from) != mounts.device(to)) {
      throw Errno.EXDEV.error();
    }
  }

  private long change(RealPath name, Announcement announcement, LongSupplier realCall)
      throws IOException {
    DiskAction done =
        name.isOnDisk() && diskOf(name).canLosePower()
            ? Unsimulated.get(() -> announcement.to(diskOf(name).changes()))
            : () -> {};
    long result = checked(realCall.getAsLong());
    Unsimulated.run(done);
    return result;
  }

  /** A failure of the real disk must not pass for one that the program has to survive. */
  private static long checked(long result) throws IOException {
    if (result == Errno.ENOSPC.result() || result == Errno.EIO.result()) {
      throw new IOException("the real disk is full or fails; " + MachineAdvice.onFailedWrite());
    }
    return Errno.check(result);
  }

  // ---- times

  void modified(Inode file) {
    file.stamps = file.stamps.modifiedAt(kernel.clocks().wall());
  }

  private void changed(Inode file) {
    file.stamps = file.stamps.changedAt(kernel.clocks().wall());
  }

  /** Follows each call that sets a mode, an owner or times, even to what they were. */
  void attributesSet(Inode file) {
    changed(file);
    watches.ofFile(file, Inotify.IN_ATTRIB);
  }

  // ---- contents

  /** Gives a file a length by a real call, and returns the result of that. */
  long resize(Inode file, long size, LongSupplier realCall) throws IOException {
    requireWritable(file.name);
    long result =
        change(
            file.name,
            changes ->
                files.isNamed(file)
                    ? changes.resizing(files.path(file.name), size)
                    : changes::commit,
            realCall);
    file.reserved = size < file.size ? Math.min(file.reserved, size) : file.reserved;
    file.size = size;
    modified(file);
    watches.ofFile(file, Inotify.IN_MODIFY);
    return result;
  }

  /** Writes by a real call, and returns the number of bytes. */
  long write(Inode file, long position, LongSupplier realCall) throws IOException {
    boolean isFollowed = follow(file);
    long end = position + checked(realCall.getAsLong());
    file.size = Math.max(file.size, end);
    modified(file);
    watches.ofFile(file, Inotify.IN_MODIFY);
    if (isFollowed) {
      Unsimulated.run(() -> diskOf(file.name).changes().wrote(file.key, position, end));
    }
    return end - position;
  }

  /** From now on, the program may write to the file through memory. */
  void mapped(Inode file) throws IOException {
    if (file.links > 0 && follow(file)) {
      diskOf(file.name).changes().maps(file.key);
    }
  }

  private boolean follow(Inode file) throws IOException {
    HostDisk holder = diskOf(file.name);
    if (!file.name.isOnDisk() || !holder.canLosePower()) {
      return false;
    }
    if (file.links > 0 && !holder.changes().follows(file.key)) {
      Unsimulated.run(() -> holder.changes().beginsToWrite(file.key, files.path(file.name)));
    }
    return holder.changes().follows(file.key);
  }

  /** Forces a range of a file, or the names in a folder. That takes time, and may fail with EIO. */
  void force(Inode file, long from, long to, boolean withMetadata) throws IOException {
    kernel.goMonitors().forces();
    if (file.name.isOnDisk()
        && file.original.isEmpty()
        && !disk.tryForce(
            new ForceRequest(files.path(file.name), file.key, from, to, withMetadata))) {
      hasFailed = true;
      throw Errno.EIO.error();
    }
  }

  long forceAll() throws IOException {
    Unsimulated.run(disk::sync);
    return 0;
  }

  /** Returns how many bytes of a write the disk has space for, or fails with ENOSPC. */
  int fitting(Inode file, long position, int length) {
    if (!isFull(file.name)) {
      return length;
    }
    long space =
        Math.max(
            diskOf(file.name).allocatedFrom(file.key, file.size, position),
            file.reserved - position);
    if (space == 0) {
      requireSpace(file.name);
    } else if (space < length) {
      countRefusal();
    }
    return (int) Math.min(space, length);
  }

  void requireSpace(RealPath name) {
    if (isFull(name)) {
      countRefusal();
      throw Errno.ENOSPC.error();
    }
  }

  private void countRefusal() {
    hasFailed = true;
    disk.trouble().countRefusal();
  }

  boolean isFull(RealPath name) {
    return name.isOnDisk() && disk.trouble().isFull();
  }
}
