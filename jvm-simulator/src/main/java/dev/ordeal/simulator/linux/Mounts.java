package dev.ordeal.simulator.linux;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Maps the paths that a program sees, which are the same in every run, to real ones. */
final class Mounts {
  static final String HOME = Command.HOME;
  private static final int MOST_RECENT = 4096;

  /** A real file or folder that is seen at a path, which is empty for the root. */
  record Entry(String seen, RealPath real, int device, boolean readOnly) {}

  private final RealPath machine;

  /** Each hides what earlier ones have at its path. */
  private final List<Entry> entries = new ArrayList<>();

  /** Caches translated paths, because every lookup translates each parent folder. */
  private final Map<String, RealPath> recent = new HashMap<>();

  /** Begins with a root, and the views and devices of the kernel. */
  Mounts(RealPath machine, RealPath root, boolean readOnly) {
    this.machine = machine;
    add("", root, AttributeCalls.DEVICE, readOnly);
    List.of("/proc", "/sys", "/dev").forEach(this::addGenerated);
    Device.NAMES.forEach(this::addReal);
  }

  void add(String seen, RealPath real, int device, boolean readOnly) {
    entries.add(new Entry(seen, real, device, readOnly));
    recent.clear();
  }

  void addGenerated(String seen) {
    add(
        seen,
        new RealPath(RealPath.Area.GENERATED, machine.text() + seen),
        AttributeCalls.DEVICE,
        true);
  }

  void addReal(String seen) {
    add(seen, new RealPath(RealPath.Area.OUTSIDE, seen), AttributeCalls.DEVICE, true);
  }

  /** Adds what is gone at each start, and returns its real path. */
  RealPath addInMemory(String seen) {
    RealPath real = unlisted(seen.substring(1));
    add(seen, real, AttributeCalls.MEMORY_DEVICE, false);
    return real;
  }

  /** Returns the root and the mounts that hold data, as {@code /proc/mounts} lists them. */
  List<Entry> listed() {
    return entries.stream().filter(each -> each.seen.isEmpty() || each.real.isWritable()).toList();
  }

  private Entry entryAt(String seen) {
    int index = entries.size() - 1;
    while (!RealPath.isWithin(seen, entries.get(index).seen)) {
      index--;
    }
    return entries.get(index);
  }

  /** Returns the real path for an absolute one without links and dots. */
  RealPath real(String seen) {
    if (recent.size() == MOST_RECENT) {
      recent.clear();
    }
    return recent.computeIfAbsent(seen, this::translate);
  }

  private RealPath translate(String seen) {
    Entry entry = entryAt(seen);
    return seen.equals("/") && entry.real.isInLayer()
        ? entry.real
        : new RealPath(entry.real.area(), entry.real.text() + seen.substring(entry.seen.length()));
  }

  /** Returns whether something that holds data is mounted at a path or below it. */
  boolean isBusy(String seen) {
    return entries.stream()
        .anyMatch(each -> each.real.isWritable() && RealPath.isWithin(each.seen, seen));
  }

  /** Returns whether something is mounted at this very path. */
  boolean isTop(String seen) {
    return entryAt(seen).seen.equals(seen);
  }

  /** Returns a name for a file in memory that no folder has. */
  RealPath unlisted(String name) {
    return new RealPath(RealPath.Area.MEMORY, machine.text() + "/" + name);
  }

  /** Of several mounts of one volume, it prefers one that can be written. */
  private Entry entryOf(RealPath real) {
    Optional<Entry> found = Optional.empty();
    for (Entry each : entries) {
      if (each.real.area() == real.area()
          && RealPath.isWithin(real.text(), each.real.text())
          && (found.isEmpty() || !each.readOnly)) {
        found = Optional.of(each);
      }
    }
    return found.orElseGet(() -> new Entry("", machine, AttributeCalls.MEMORY_DEVICE, false));
  }

  String seen(RealPath real) {
    Entry entry = entryOf(real);
    String path = entry.seen + real.text().substring(entry.real.text().length());
    return path.isEmpty() ? "/" : path;
  }

  int device(RealPath real) {
    return entryOf(real).device;
  }

  boolean isWritable(RealPath real) {
    return real.isWritable() && !(real.isInLayer() && entryOf(real).readOnly);
  }
}
