package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** An instance of inotify(7). */
final class Inotify extends Pollable {
  static final int IN_MODIFY = 2;
  static final int IN_ATTRIB = 4;
  static final int IN_CLOSE_WRITE = 8;
  static final int IN_CLOSE_NOWRITE = 0x10;
  static final int IN_OPEN = 0x20;
  static final int IN_MOVED_FROM = 0x40;
  static final int IN_MOVED_TO = 0x80;
  static final int IN_CREATE = 0x100;
  static final int IN_DELETE = 0x200;
  static final int IN_DELETE_SELF = 0x400;
  static final int IN_MOVE_SELF = 0x800;
  static final int IN_ONLYDIR = 0x100_0000;
  static final int IN_DONT_FOLLOW = 0x200_0000;
  static final int IN_ISDIR = 0x4000_0000;
  private static final int ALL_EVENTS = 0xfff;
  private static final int IN_Q_OVERFLOW = 0x4000;
  private static final int IN_IGNORED = 0x8000;
  private static final int IN_MASK_CREATE = 0x1000_0000;
  private static final int IN_MASK_ADD = 0x2000_0000;
  private static final int IN_ONESHOT = 1 << 31;
  private static final int HEADER_BYTES = 16;
  private static final int MOST_EVENTS = 16_384;

  private record Watch(int number, Inode file, int mask) {}

  private record Event(int watch, int mask, int cookie, String name) {
    byte[] bytes() {
      byte[] text = name.isEmpty() ? new byte[0] : Struct.text(name);
      int length = (text.length + HEADER_BYTES - 1) & -HEADER_BYTES;
      return Struct.of(HEADER_BYTES + length)
          .putInt(watch)
          .putInt(mask)
          .putInt(cookie)
          .putInt(length)
          .put(text)
          .array();
    }
  }

  private final List<Watch> watches = new ArrayList<>();
  private final Deque<Event> events = new ArrayDeque<>();
  private int lastNumber;

  Inotify(Kernel kernel) {
    super(kernel);
  }

  private Optional<Watch> watchOf(Inode file) {
    return watches.stream().filter(each -> each.file == file).findFirst();
  }

  /** Returns the number of the watch. */
  int watch(Inode file, int mask) {
    Optional<Watch> old = watchOf(file);
    if ((mask & ALL_EVENTS) == 0) {
      throw Errno.EINVAL.error();
    }
    if (old.isPresent() && (mask & IN_MASK_CREATE) != 0) {
      throw Errno.EEXIST.error();
    }
    old.ifPresent(watches::remove);
    int number = old.map(Watch::number).orElseGet(() -> ++lastNumber);
    watches.add(
        new Watch(
            number, file, mask | ((mask & IN_MASK_ADD) == 0 ? 0 : old.map(Watch::mask).orElse(0))));
    return number;
  }

  long unwatch(int number) {
    remove(
        watches.stream()
            .filter(each -> each.number == number)
            .findFirst()
            .orElseThrow(Errno.EINVAL::error));
    return 0;
  }

  private void remove(Watch watch) {
    watches.remove(watch);
    add(new Event(watch.number, IN_IGNORED, 0, ""));
  }

  /** Tells of an event of a file, or of a name in it. */
  void tell(Inode file, int event, int cookie, String name) {
    watchOf(file)
        .ifPresent(watch -> {
          boolean isWanted = (watch.mask & event & ALL_EVENTS) != 0;
          if (isWanted) {
            add(new Event(watch.number, event, cookie, name));
          }
          if (event == IN_DELETE_SELF || (isWanted && (watch.mask & IN_ONESHOT) != 0)) {
            remove(watch);
          }
        });
  }

  private void add(Event event) {
    Event next = events.size() < MOST_EVENTS ? event : new Event(-1, IN_Q_OVERFLOW, 0, "");
    if (!next.equals(events.peekLast())) {
      events.add(next);
      changed();
    }
  }

  @Override
  int accessMode() {
    return O_RDONLY;
  }

  @Override
  int readiness(Task asking) {
    return events.isEmpty() ? 0 : POLLIN;
  }

  @Override
  int available() {
    return events.stream().mapToInt(event -> event.bytes().length).sum();
  }

  @Override
  long read(Call call, IoVector into) {
    await(call.task(), POLLIN);
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    while (!events.isEmpty() && all.size() + events.element().bytes().length <= into.length()) {
      all.writeBytes(events.remove().bytes());
    }
    return all.size() == 0 ? Errno.EINVAL.result() : into.scatter(all.toByteArray());
  }
}
