package dev.ordeal.environments.simulated.machine;

import dev.ordeal.environments.ImpairmentEvidence;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Sends probes over links between machines, and counts how they arrive. */
public final class LinkProbe {
  private static final long INTERVAL_NANOS = 5_000_000L;

  /** Longer than any probe takes on a link without impairments. */
  private static final long WAIT_NANOS = 100_000_000L;

  /** The size of a typical protocol message. */
  private static final int PROBE_BYTES = 64;

  /** One direction between two nodes. */
  public record Link(String from, String to) {
    boolean touches(String node) {
      return from.equals(node) || to.equals(node);
    }

    @Override
    public String toString() {
      return from + '>' + to;
    }
  }

  /** Selects the links to probe. */
  public interface LinkFilter {
    boolean includes(String from, String to);
  }

  /** The probes that arrived over one link. */
  public static final class Arrivals {
    private final Set<Integer> numbers = new TreeSet<>();
    private int sent;
    private int duplicated;
    private int corrupted;
    private int overtaken;
    private int highest;
    private long fastestNanos = ImpairmentEvidence.NEVER;

    private void arrive(int number, long nanos, boolean isChanged) {
      if (!numbers.add(number)) {
        duplicated++;
        return;
      }
      corrupted += isChanged ? 1 : 0;
      overtaken += number < highest ? 1 : 0;
      highest = Math.max(highest, number);
      fastestNanos = Math.min(fastestNanos, nanos);
    }

    public ImpairmentEvidence.Probes counts() {
      return new ImpairmentEvidence.Probes(
          sent, numbers.size(), duplicated, overtaken, corrupted, fastestNanos);
    }
  }

  private final MachineWorld world;
  private final MachineNetwork network;
  private final Collection<String> nodes;

  public LinkProbe(MachineWorld world, MachineNetwork network, List<String> nodes) {
    this(world, network, (Collection<String>) nodes);
  }

  /** Creates a probe for a collection of nodes that may grow later. */
  LinkProbe(MachineWorld world, MachineNetwork network, Collection<String> nodes) {
    this.world = world;
    this.network = network;
    this.nodes = nodes;
  }

  /** Sends probes over each selected link, and reports the arrivals once all had time to arrive. */
  public void send(int probes, LinkFilter filter, Consumer<Map<Link, Arrivals>> then) {
    Map<Link, Arrivals> links = new LinkedHashMap<>();
    for (String from : nodes) {
      for (String to : nodes) {
        if (!from.equals(to) && filter.includes(from, to)) {
          links.put(new Link(from, to), new Arrivals());
        }
      }
    }
    for (int number = 1; number <= probes; number++) {
      int own = number;
      world.after(number * INTERVAL_NANOS, () -> send(own, links));
    }
    world.after(
        probes * INTERVAL_NANOS + WAIT_NANOS + network.addedNanosMax(), () -> then.accept(links));
  }

  private void send(int number, Map<Link, Arrivals> links) {
    byte[] probe = ByteBuffer.allocate(PROBE_BYTES).putInt(number).array();
    long sentAt = world.now();
    links.forEach((link, arrivals) -> {
      arrivals.sent++;
      network.send(
          link.from(),
          link.to(),
          probe,
          bytes -> arrivals.arrive(number, world.now() - sentAt, !Arrays.equals(bytes, probe)));
    });
  }
}
