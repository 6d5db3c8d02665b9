package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The calls of inotify(7). It is told of the changes that its own program makes. */
final class WatchCalls {
  private final HostFiles files;
  private final List<Inotify> instances = new ArrayList<>();
  private int lastCookie;

  WatchCalls(HostFiles files) {
    this.files = files;
  }

  void register(CallTable table, PathResolver paths) {
    table.simulate(Sys.INOTIFY_INIT, call -> create(call, 0));
    table.simulate(Sys.INOTIFY_INIT1, call -> create(call, call.intArg(0)));
    table.simulate(Sys.INOTIFY_ADD_WATCH, call -> watch(call, paths));
    table.simulate(Sys.INOTIFY_RM_WATCH, call -> instance(call).unwatch(call.intArg(1)));
  }

  private long create(Call call, int flags) {
    Inotify instance = new Inotify(call.kernel());
    instances.removeIf(each -> !each.isOpen());
    instances.add(instance);
    return instance.open(call, flags);
  }

  private static Inotify instance(Call call) {
    return call.description(0, Inotify.class, Errno.EINVAL);
  }

  private static long watch(Call call, PathResolver paths) throws IOException {
    Inode file =
        paths
            .resolve(call, PathArgument.plain(call, 1), !call.has(2, Inotify.IN_DONT_FOLLOW))
            .existing();
    if (call.has(2, Inotify.IN_ONLYDIR) && !file.isFolder()) {
      throw Errno.ENOTDIR.error();
    }
    return instance(call).watch(file, call.intArg(2));
  }

  /** Tells those who watch a file or its folder. */
  void ofFile(Inode file, int event) {
    if (!instances.isEmpty()) {
      if (files.isNamed(file)) {
        files
            .folderOf(file)
            .ifPresent(
                folder -> tell(folder, typed(event, file), 0, Command.nameOf(file.name.text())));
      }
      tell(file, typed(event, file), 0, "");
    }
  }

  void created(Location name, Inode file) {
    ofName(name, typed(Inotify.IN_CREATE, file), 0);
  }

  void deleted(Location name) {
    unlinked(name.existing());
    ofName(name, typed(Inotify.IN_DELETE, name.existing()), 0);
  }

  void renamed(Location from, Location to) {
    Inode file = from.existing();
    ofName(from, typed(Inotify.IN_MOVED_FROM, file), ++lastCookie);
    ofName(to, typed(Inotify.IN_MOVED_TO, file), lastCookie);
    tell(file, Inotify.IN_MOVE_SELF, 0, "");
    to.inode().ifPresent(this::unlinked);
  }

  private void unlinked(Inode file) {
    if (!file.isFolder()) {
      tell(file, Inotify.IN_ATTRIB, 0, "");
    }
    if (file.links == 0) {
      tell(file, Inotify.IN_DELETE_SELF, 0, "");
    }
  }

  private static int typed(int event, Inode file) {
    return event | (file.isFolder() ? Inotify.IN_ISDIR : 0);
  }

  private void ofName(Location name, int event, int cookie) {
    tell(name.folder(), event, cookie, Command.nameOf(name.seen()));
  }

  private void tell(Inode file, int event, int cookie, String name) {
    for (Inotify instance : instances) {
      if (instance.isOpen()) {
        instance.tell(file, event, cookie, name);
      }
    }
  }
}
