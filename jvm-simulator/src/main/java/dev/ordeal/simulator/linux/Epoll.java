package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Struct;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** An instance of epoll(7). */
@SuppressWarnings("ReferenceEquality")
final class Epoll extends Pollable {
  static final int EVENT_BYTES = Cpu.CURRENT.abi().epollEventBytes();
  private static final int DATA = EVENT_BYTES - Long.BYTES;
  private static final int EPOLLONESHOT = 1 << 30;
  private static final int EPOLLET = 1 << 31;

  private static final class Interest {
    final int number;
    final Pollable watched;
    final long data;
    int events;
    long reportedChanges;

    Interest(int number, Pollable watched, ByteBuffer event) {
      this.number = number;
      this.watched = watched;
      events = event.getInt() | POLLERR | POLLHUP;
      data = event.getLong(DATA);
      reportedChanges = watched.changes() - 1;
    }

    int pending(Task asking) {
      boolean reported = (events & EPOLLET) != 0 && reportedChanges == watched.changes();
      return reported || !watched.isOpen() ? 0 : watched.events(asking) & events;
    }
  }

  private final List<Interest> interests = new ArrayList<>();

  Epoll(Kernel kernel) {
    super(kernel);
  }

  void add(int number, Pollable watched, ByteBuffer event) {
    interests.removeIf(each -> !each.watched.isOpen());
    if (interests.stream().anyMatch(each -> each.number == number && each.watched == watched)) {
      throw Errno.EEXIST.error();
    }
    if (isWithin(watched)) {
      throw (watched == this ? Errno.EINVAL : Errno.ELOOP).error();
    }
    interests.add(new Interest(number, watched, event));
    changed();
  }

  private boolean isWithin(Pollable other) {
    return other == this
        || (other instanceof Epoll outer
            && outer.interests.stream().anyMatch(each -> isWithin(each.watched)));
  }

  void remove(int number, Pollable watched) {
    if (!interests.removeIf(each -> each.number == number && each.watched == watched)) {
      throw Errno.ENOENT.error();
    }
  }

  @Override
  int readiness(Task asking) {
    for (Interest interest : interests) {
      if (interest.pending(asking) != 0) {
        return POLLIN;
      }
    }
    return 0;
  }

  @Override
  long changes() {
    return super.changes() + interests.stream().mapToLong(each -> each.watched.changes()).sum();
  }

  /**
   * Returns at most so many events. Their descriptors come last the next time, so that none
   * starves.
   */
  byte[] take(Task asking, int most) {
    List<Interest> ready = new ArrayList<>();
    for (Interest interest : interests) {
      if (ready.size() < most && interest.pending(asking) != 0) {
        ready.add(interest);
      }
    }
    ByteBuffer events = Struct.of(ready.size() * EVENT_BYTES);
    for (Interest interest : ready) {
      int start = events.position();
      events.putInt(interest.pending(asking)).position(start + DATA).putLong(interest.data);
      interest.reportedChanges = interest.watched.changes();
      if ((interest.events & EPOLLONESHOT) != 0) {
        interest.events = 0;
      }
      interests.remove(interest);
      interests.add(interest);
    }
    return Struct.bytes(events);
  }
}
