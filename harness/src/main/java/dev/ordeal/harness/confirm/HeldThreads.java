package dev.ordeal.harness.confirm;

import dev.ordeal.environments.real.NodeEvents;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Blocks threads of real nodes at events: in the fsyncs of slow disks, and at holds. */
final class HeldThreads implements NodeEvents.Listener {
  /** A hold whose events are being counted. */
  static final class Armed {
    private final Hold hold;
    private final String node;
    private final AtomicInteger seen = new AtomicInteger();
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile OptionalLong reachedAt = OptionalLong.empty();

    private Armed(Hold hold, String node) {
      this.hold = hold;
      this.node = node;
    }

    Hold hold() {
      return hold;
    }

    /** Returns the {@link System#nanoTime} at which a thread reached the hold. */
    OptionalLong reachedAt() {
      return reachedAt;
    }
  }

  private final List<Armed> armed = new CopyOnWriteArrayList<>();
  private final Map<String, Long> fsyncMillis = new ConcurrentHashMap<>();

  void arm(Hold hold, String node) {
    armed.add(new Armed(hold, node));
  }

  List<Armed> armed() {
    return List.copyOf(armed);
  }

  void release(Armed one) {
    armed.remove(one);
    one.released.countDown();
  }

  void slowDown(List<String> nodes, long millis) {
    nodes.forEach(node -> fsyncMillis.put(node, millis));
  }

  void speedUp(List<String> nodes) {
    nodes.forEach(fsyncMillis::remove);
  }

  @Override
  public void happened(ProgramEvent event) throws InterruptedException {
    List<Armed> reached =
        armed.stream()
            .filter(each -> each.node.equals(event.host()) && each.hold.kind().matches(event))
            .filter(each -> each.seen.incrementAndGet() == each.hold.count())
            .toList();
    reached.forEach(each -> each.reachedAt = OptionalLong.of(System.nanoTime()));
    for (Armed each : reached) {
      each.released.await();
      TimeUnit.NANOSECONDS.sleep(each.hold.restNanos());
    }
    boolean hasWaited = reached.stream().anyMatch(each -> !each.hold.isTrap());
    if (event.kind() == ProgramEvent.Kind.FSYNC && !event.after() && !hasWaited) {
      Thread.sleep(fsyncMillis.getOrDefault(event.host(), 0L));
    }
  }

  @Override
  public boolean holds(String node) {
    return armed.stream().anyMatch(each -> each.node.equals(node) && each.reachedAt.isPresent());
  }
}
