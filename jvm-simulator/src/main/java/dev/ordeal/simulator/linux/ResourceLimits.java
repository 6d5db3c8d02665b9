package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.Ulimit.Limit;
import dev.ordeal.simulator.linux.ptrace.Spawner;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The limits of a process; see getrlimit(2). Any user may raise them, since servers insist on more
 * than they use. Only the limit on descriptors takes effect.
 */
final class ResourceLimits {
  private static final long UNLIMITED = -1;
  private static final int RESOURCES = 16;

  /**
   * Elasticsearch demands this hard limit. Engines grant up to a million, but some programs close
   * each number below their limit, which takes long under a tracer.
   */
  private static final Limit FILES_IN_CONTAINER = new Limit(Spawner.MOST_DESCRIPTORS, 65_536);

  private final Map<Integer, Limit> changed = new TreeMap<>();

  static void register(CallTable table) {
    table.simulate(
        Sys.GETRLIMIT, call -> call.reply(1, call.process().limits().bytes(call.intArg(0))));
    table.simulate(Sys.SETRLIMIT, call -> set(call, call.process(), 0));
    table.simulate(Sys.PRLIMIT64, ResourceLimits::exchange);
  }

  private static long exchange(Call call) {
    LinuxProcess process = call.namedTask().process();
    byte[] old = process.limits().bytes(call.intArg(1));
    if (call.arg(2) != 0) {
      set(call, process, 1);
    }
    return call.reply(3, old);
  }

  /** Sets the resource in an argument to the limit in the next one. */
  private static long set(Call call, LinuxProcess process, int index) {
    int resource = checked(call.intArg(index));
    ByteBuffer struct = call.memory().struct(call.arg(index + 1), 2 * Long.BYTES);
    Limit wanted = new Limit(struct.getLong(), struct.getLong());
    if (Long.compareUnsigned(wanted.soft(), wanted.hard()) > 0) {
      throw Errno.EINVAL.error();
    }
    if (resource == Spawner.RLIMIT_NOFILE
        && Long.compareUnsigned(wanted.hard(), MachineViews.MOST_OPEN_FILES) > 0) {
      throw Errno.EPERM.error();
    }
    process.limits().change(call, process, resource, wanted);
    return 0;
  }

  private void change(Call call, LinuxProcess process, int resource, Limit wanted) {
    if (resource == Spawner.RLIMIT_NOFILE) {
      byte[] real =
          Struct.longs(
              exceedsReal(wanted) ? Spawner.MOST_DESCRIPTORS : wanted.soft(),
              Spawner.MOST_DESCRIPTORS);
      Errno.check(call.run(Sys.PRLIMIT64, process.realId(), resource, call.scratch(real)));
    }
    // The real stack cannot grow, and a program must not count on more than it has.
    if (resource != Spawner.RLIMIT_STACK) {
      changed.put(resource, wanted);
    }
  }

  private static boolean exceedsReal(Limit files) {
    return Long.compareUnsigned(files.soft(), Spawner.MOST_DESCRIPTORS) > 0;
  }

  /** Gives a new process the limits of its container. */
  void enter(Call call, ContainerOptions options) {
    changed.put(Spawner.RLIMIT_NOFILE, FILES_IN_CONTAINER);
    options
        .limits()
        .forEach((resource, limit) -> change(call, call.process(), resource.number(), limit));
  }

  /** Takes the blame for EMFILE, unless a limit that was asked for has caused it. */
  void ranOutOfDescriptors(Call call) {
    Limit files = get(Spawner.RLIMIT_NOFILE);
    if (exceedsReal(files) || files.equals(FILES_IN_CONTAINER)) {
      String gap = "gives a process at most " + Spawner.MOST_DESCRIPTORS + " descriptors";
      call.setGap(gap);
      call.kernel()
          .note("the simulation " + gap + ", and " + call.process().name() + " needed more");
    }
  }

  private static int checked(int resource) {
    if (resource < 0 || resource >= RESOURCES) {
      throw Errno.EINVAL.error();
    }
    return resource;
  }

  void inherit(ResourceLimits parent) {
    changed.putAll(parent.changed);
  }

  private Limit get(int resource) {
    long usual =
        switch (checked(resource)) {
          case Spawner.RLIMIT_STACK -> Spawner.STACK_BYTES;
          case Spawner.RLIMIT_NOFILE -> Spawner.MOST_DESCRIPTORS;
          case Spawner.RLIMIT_CORE -> 0;
          default -> UNLIMITED;
        };
    return changed.getOrDefault(resource, new Limit(usual, usual));
  }

  private byte[] bytes(int resource) {
    return Struct.longs(get(resource).soft(), get(resource).hard());
  }

  /** Returns the content of {@code /proc/PID/limits}. */
  String text(boolean inContainer) {
    String row = "%-25s %-20s %-20s %s\n";
    StringBuilder text =
        new StringBuilder(row.formatted("Limit", "Soft Limit", "Hard Limit", "Units"));
    for (Ulimit each : inContainer ? Ulimit.BY_NUMBER : List.of(Ulimit.STACK, Ulimit.NOFILE)) {
      Limit limit = get(each.number());
      text.append(
          row.formatted(
              "Max " + each.label, inWords(limit.soft()), inWords(limit.hard()), each.unit));
    }
    return text.toString();
  }

  private static String inWords(long limit) {
    return limit == UNLIMITED ? "unlimited" : Long.toUnsignedString(limit);
  }
}
