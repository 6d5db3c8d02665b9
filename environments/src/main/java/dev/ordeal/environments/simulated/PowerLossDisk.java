package dev.ordeal.environments.simulated;

import dev.ordeal.harness.target.SimulatedDisk;
import dev.ordeal.harness.target.SimulatedHost.DiskWork;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A disk whose fsyncs take time, and which loses data that was not forced when its machine is
 * killed.
 *
 * <p>A process's disk work runs at once on the process's view of the files. The device applies the
 * same changes later, since each fsync takes time. So a kill can hit the device in the middle of
 * the work.
 */
final class PowerLossDisk implements SimulatedDisk {

  private interface Change {
    void apply(DiskFiles device) throws IOException;
  }

  private record Timed(long at, Change change) {}

  private final SimWorld world;
  private final DiskState state;
  private final String node;
  private final SimRandom random;
  private final Deque<Timed> pending = new ArrayDeque<>();
  private DiskFiles visible = new DiskFiles();
  private DiskFiles device = new DiskFiles();
  private boolean working;
  private long busyUntil;

  PowerLossDisk(SimWorld world, String node, SimRandom random) {
    this.world = world;
    this.node = node;
    this.random = random;
    this.state = new DiskState(world.conditions(), random);
  }

  /** Returns the current faults and statistics. */
  DiskState state() {
    return state;
  }

  /** Chooses a random bit that survives power loss; null if there is none. */
  BitPosition randomDurableBit() {
    catchUp();
    return device.randomDurableBit(random);
  }

  /** Flips a stored bit; returns false if it no longer exists. */
  boolean flip(BitPosition position) {
    catchUp();
    world.note("flip", node + ' ' + position.file(), position.offset());
    return device.flip(position) && visible.flip(position);
  }

  /** Returns whether the programs of the node still see the file of a bit. */
  boolean hasFileOf(BitPosition position) {
    return visible.names.containsKey(position.file());
  }

  /**
   * Removes up to this many of the last durable bytes while no process runs. Describes them, or
   * returns null if there are none.
   */
  String loseTail(int atMost) {
    catchUp();
    for (String file : device.forcedNames.descendingKeySet()) {
      DiskFile stored = device.names.get(file);
      DiskFile cached = visible.names.get(file);
      if (stored != null && cached != null && stored.keptBytes() > 0) {
        int lost = (int) random.between(1, Math.min(atMost, stored.keptBytes()));
        int remaining = stored.keptBytes() - lost;
        world.note("truncate", node + ' ' + file, remaining);
        stored.lose(remaining);
        cached.lose(remaining);
        return "the last " + lost + " bytes of " + file;
      }
    }
    return null;
  }

  /** Deletes all files while no process runs; returns their number. */
  int erase() {
    world.note("erase", node, device.names.size());
    int files = device.names.size();
    pending.clear();
    visible = new DiskFiles();
    device = new DiskFiles();
    return files;
  }

  /**
   * Runs blocking work on this disk and returns the time at which it is finished.
   *
   * @throws IllegalStateException if earlier work is not finished, since only one thread may use
   *     the disk
   */
  long carryOut(DiskWork work) throws IOException {
    if (working || world.now() < busyUntil) {
      throw new IllegalStateException("the disk of " + node + " is at work for another thread");
    }
    catchUp();
    working = true;
    busyUntil = world.now();
    try {
      work.carryOut();
    } finally {
      working = false;
    }
    world.note("disk", node, busyUntil - world.now());
    return busyUntil;
  }

  /** Loses data that was not forced; describes how much of it was lost. */
  String losePower() {
    catchUp();
    pending.clear();
    busyUntil = world.now();
    long unforced = 0;
    long before = 0;
    Map<String, DiskFile> remaining = new TreeMap<>();
    Map<String, DiskFile> all = new TreeMap<>(device.forcedNames);
    all.putAll(device.names);
    for (String name : all.keySet()) {
      DiskFile now = device.names.get(name);
      DiskFile forced = device.forcedNames.get(name);
      DiskFile file = now == forced || random.between(0, 1) == 1 ? now : forced;
      if (file != null) {
        DiskFile image = file.afterPowerLoss(random);
        unforced += file.unforced();
        before += image.size() - (file.size() - file.unforced());
        remaining.put(name, image);
      }
    }
    device = new DiskFiles();
    device.names.putAll(remaining);
    device.forceDirectory();
    visible = new DiskFiles();
    for (Map.Entry<String, DiskFile> each : remaining.entrySet()) {
      byte[] content = each.getValue().content();
      world.note("left", each.getKey(), content);
      visible.names.put(each.getKey(), DiskFile.forced(content));
    }
    return unforced == 0
        ? "all that was written was forced"
        : "of " + unforced + " bytes written and not forced, room for " + before + " was kept";
  }

  private void catchUp() {
    while (!pending.isEmpty() && pending.element().at() <= world.now()) {
      try {
        pending.remove().change().apply(device);
      } catch (IOException e) {
        throw new IllegalStateException("the device refused what the file system did", e);
      }
    }
  }

  private void change(Change change) throws IOException {
    if (!working) {
      throw new IllegalStateException("the disk of " + node + " is used outside of disk work");
    }
    change.apply(visible);
    pending.add(new Timed(busyUntil, change));
  }

  @Override
  public List<String> list() {
    return List.copyOf(visible.names.keySet());
  }

  @Override
  public byte[] read(String name) throws IOException {
    return visible.existing(name).content();
  }

  @Override
  public void append(String name, byte[] bytes) throws IOException {
    byte[] fitting = Arrays.copyOf(bytes, state.spaceFor(bytes.length));
    change(on -> on.names.computeIfAbsent(name, absent -> new DiskFile()).append(fitting));
    if (fitting.length < bytes.length) {
      throw state.refusal(name);
    }
  }

  @Override
  public void force(String name) throws IOException {
    visible.existing(name);
    busyUntil += state.forceNanos();
    if (state.forceFails()) {
      // The process still sees data that the device does not have (Rebello et al., ATC 2020).
      pending.add(new Timed(busyUntil, on -> on.existing(name).dropUnforced()));
      throw new IOException("cannot force " + name + ": input/output error");
    }
    change(on -> on.existing(name).force());
  }

  @Override
  public void truncate(String name, long size) throws IOException {
    if (size < 0 || size > visible.existing(name).size()) {
      throw new IOException("cannot cut " + name + " to " + size + " bytes: it is shorter");
    }
    change(on -> on.existing(name).truncate(Math.toIntExact(size)));
  }

  @Override
  public void rename(String source, String target) throws IOException {
    visible.existing(source);
    change(on -> {
      DiskFile file = on.existing(source);
      on.names.remove(source);
      on.names.put(target, file);
    });
  }

  @Override
  public void delete(String name) throws IOException {
    visible.existing(name);
    change(on -> on.names.remove(name));
  }

  @Override
  public void forceDirectory() throws IOException {
    busyUntil += state.forceNanos();
    change(DiskFiles::forceDirectory);
  }
}
