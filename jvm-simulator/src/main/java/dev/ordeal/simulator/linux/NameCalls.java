package dev.ordeal.simulator.linux;

import static dev.ordeal.simulator.linux.PathArgument.AT_FDCWD;
import static dev.ordeal.simulator.linux.PathArgument.at;
import static dev.ordeal.simulator.linux.PathArgument.plain;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** Calls that create, change, read and delete names, and those about the working folder. */
final class NameCalls {
  private static final int AT_REMOVEDIR = 0x200;
  private static final int AT_SYMLINK_FOLLOW = 0x400;
  private static final int RENAME_NOREPLACE = 1;
  private static final int ALL_PERMISSIONS = 0777;

  private final PathResolver paths;
  private final FileChanges changes;

  NameCalls(PathResolver paths, FileChanges changes) {
    this.paths = paths;
    this.changes = changes;
  }

  void register(CallTable table) {
    table.simulate(Sys.MKDIR, call -> makeFolder(call, plain(call, 0), call.intArg(1)));
    table.simulate(Sys.MKDIRAT, call -> makeFolder(call, at(call, 0), call.intArg(2)));
    table.simulate(
        Sys.MKNOD, call -> makeNode(call, paths.name(call, plain(call, 0)), call.intArg(1)));
    table.simulate(
        Sys.MKNODAT, call -> makeNode(call, paths.name(call, at(call, 0)), call.intArg(2)));
    table.simulate(Sys.SYMLINK, call -> makeLink(call, plain(call, 1)));
    table.simulate(Sys.SYMLINKAT, call -> makeLink(call, at(call, 1)));
    table.simulate(
        Sys.READLINK, call -> readLink(call, plain(call, 0), call.arg(1), call.intArg(2)));
    table.simulate(
        Sys.READLINKAT, call -> readLink(call, at(call, 0), call.arg(2), call.intArg(3)));
    table.simulate(Sys.LINK, call -> link(call, plain(call, 0), plain(call, 1), 0));
    table.simulate(Sys.LINKAT, call -> link(call, at(call, 0), at(call, 2), call.intArg(4)));
    table.simulate(Sys.UNLINK, call -> delete(call, plain(call, 0), Sys.UNLINK));
    table.simulate(Sys.RMDIR, call -> delete(call, plain(call, 0), Sys.RMDIR));
    table.simulate(
        Sys.UNLINKAT,
        call -> delete(call, at(call, 0), call.has(2, AT_REMOVEDIR) ? Sys.RMDIR : Sys.UNLINK));
    table.simulate(Sys.RENAME, call -> rename(call, plain(call, 0), plain(call, 1), 0));
    table.simulate(Sys.RENAMEAT, call -> rename(call, at(call, 0), at(call, 2), 0));
    table.simulate(Sys.RENAMEAT2, call -> rename(call, at(call, 0), at(call, 2), call.intArg(4)));
    table.simulate(Sys.CHDIR, call -> enter(call, paths.target(call, plain(call, 0)).existing()));
    table.simulate(Sys.FCHDIR, call -> enter(call, paths.folder(call, call.intArg(0))));
    table.simulate(Sys.CHROOT, this::changeRoot);
    table.simulate(Sys.GETCWD, this::workingFolder);
    table.simulate(Sys.UMASK, call -> call.process().files().setUmask(call.intArg(0)));
  }

  private long makeFolder(Call call, PathArgument path, int permissions) throws IOException {
    Location name = paths.name(call, path);
    int mode = Inode.S_IFDIR | call.process().files().masked(permissions);
    return changes.create(
        call,
        name,
        mode,
        () ->
            call.run(
                Sys.MKDIRAT,
                AT_FDCWD,
                call.scratch(name.real().text()),
                Inode.realPermissions(mode)));
  }

  private long makeLink(Call call, PathArgument path) throws IOException {
    Location name = paths.name(call, path);
    return changes.create(
        call,
        name,
        Inode.S_IFLNK | ALL_PERMISSIONS,
        () -> call.run(Sys.SYMLINKAT, call.arg(0), AT_FDCWD, call.scratch(name.real().text())));
  }

  /** Creates the empty file that stands for a Unix domain socket, or fails with EADDRINUSE. */
  void makeSocket(Call call, PathArgument path) throws IOException {
    Location name = paths.name(call, path);
    if (name.inode().isPresent()) {
      throw Errno.EADDRINUSE.error();
    }
    makeNode(call, name, Description.S_IFSOCK | ALL_PERMISSIONS);
  }

  /** Whatever its type, the real file is a regular one. */
  private long makeNode(Call call, Location name, int mode) throws IOException {
    int type = (mode & Inode.S_IFMT) == 0 ? Inode.S_IFREG : mode & Inode.S_IFMT;
    if (type != Inode.S_IFREG && type != Description.S_IFIFO && type != Description.S_IFSOCK) {
      throw Errno.EPERM.error();
    }
    return changes.create(
        call,
        name,
        type | call.process().files().masked(mode),
        () ->
            call.run(
                Sys.MKNODAT,
                AT_FDCWD,
                call.scratch(name.real().text()),
                Inode.S_IFREG | Inode.realPermissions(0)));
  }

  private long readLink(Call call, PathArgument path, long buffer, int size) throws IOException {
    Location name = paths.name(call, path);
    Optional<String> link =
        paths.link(name).or(() -> name.unnamed().map(GeneratedFile.Unnamed::text));
    if (link.isEmpty() || size <= 0) {
      name.existing();
      throw Errno.EINVAL.error();
    }
    byte[] text = Struct.encode(link.get());
    int length = Math.min(text.length, size);
    call.memory().write(buffer, Arrays.copyOf(text, length));
    return length;
  }

  private long link(Call call, PathArgument from, PathArgument to, int flags) throws IOException {
    changes.link(
        call, paths.resolve(call, from, (flags & AT_SYMLINK_FOLLOW) != 0), paths.name(call, to));
    return 0;
  }

  private long delete(Call call, PathArgument path, Sys how) throws IOException {
    Location name = paths.name(call, path);
    if (name.existing().isFolder() != (how == Sys.RMDIR)) {
      throw (how == Sys.RMDIR ? Errno.ENOTDIR : Errno.EISDIR).error();
    }
    if (path.endsWithDots()) {
      throw Errno.EINVAL.error();
    }
    FileEvent event = FileEvent.before(ProgramEvent.Kind.DELETE, name.real(), true);
    changes.delete(call, how == Sys.RMDIR ? AT_REMOVEDIR : 0, paths.name(call, path));
    event.after();
    return 0;
  }

  private long rename(Call call, PathArgument from, PathArgument to, int flags) throws IOException {
    if ((flags & ~RENAME_NOREPLACE) != 0) {
      throw call.kernel().refuse("renameat2 with the flags " + flags, Errno.EINVAL);
    }
    if (from.endsWithDots() || to.endsWithDots()) {
      throw Errno.EBUSY.error();
    }
    paths.name(call, from).existing();
    FileEvent event = FileEvent.before(ProgramEvent.Kind.RENAME, paths.name(call, to).real(), true);
    Location newName = paths.name(call, to);
    if (flags == RENAME_NOREPLACE && newName.inode().isPresent()) {
      throw Errno.EEXIST.error();
    }
    changes.rename(call, paths.name(call, from), newName);
    event.after();
    return 0;
  }

  private static long enter(Call call, Inode folder) {
    if (folder.isFolder()) {
      call.credentials().require(folder, Credentials.EXECUTE);
    }
    call.process().files().setFolder(folder);
    return 0;
  }

  /** Entry scripts become another user with {@code chroot --userspec=USER /}. */
  private long changeRoot(Call call) throws IOException {
    Location root = paths.target(call, plain(call, 0));
    root.existing();
    if (!call.credentials().capabilities().has(Capabilities.SYS_CHROOT)) {
      throw Errno.EPERM.error();
    }
    if (!root.seen().equals("/")) {
      throw call.kernel().refuse("chroot to another folder than /", Errno.EPERM);
    }
    return 0;
  }

  private long workingFolder(Call call) {
    byte[] path = Struct.text(paths.seen(call.process().files().folder()));
    if (path.length > call.arg(1)) {
      throw Errno.ERANGE.error();
    }
    call.memory().write(call.arg(0), path);
    return path.length;
  }
}
