package dev.ordeal.nemesis;

import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Makes disks fail in ways that a replicated log must survive, unless a worse kind is named.
 *
 * @param kinds what to draw from, each equally likely
 */
public record DiskFault(List<Kind> kinds) implements Fault {

  /** The ways in which a disk fails. */
  public enum Kind {
    /** Every fsync is slow; healed by restoring the speed. */
    SLOW(Capability.DISK_SLOW),
    /** The disk is full; healed by freeing space and starting the processes that ended. */
    FULL(Capability.DISK_FULL),
    /**
     * The next fsync fails, and its data is lost although the process can still read it; healed by
     * starting the processes that ended.
     */
    EIO(Capability.DISK_EIO),
    /**
     * One bit of what one node stored is flipped while its process is down, and the process started
     * on it; healed by flipping it back while the process is down, and starting it again. Never on
     * two nodes at a time: the same record must not be harmed on a majority.
     */
    FLIP(Capability.DISK_FLIP),
    /**
     * The last bytes that one node forced are gone while its process is down, and it is started on
     * what is left; nothing heals that. It looks like a torn write, so the node goes on without
     * what it had promised: beyond what it must survive.
     */
    TRUNCATE(Capability.DISK_TRUNCATE),
    /** Like {@link #TRUNCATE}, but one file has a content again that was on the disk earlier. */
    OLDER(Capability.DISK_OLDER);

    private final Capability capability;

    Kind(Capability capability) {
      this.capability = capability;
    }

    /** Returns the word used on the command line and in histories. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns what an environment must be able to do. */
    public Capability capability() {
      return capability;
    }

    /** Returns whether it changes data that is already stored. */
    public boolean isDamage() {
      return this == FLIP || this == TRUNCATE || this == OLDER;
    }

    private List<NodeSelector> selectors() {
      return switch (this) {
        case SLOW, FULL, EIO -> ProcessFault.CHOICES;
        case FLIP -> List.of(NodeSelector.ONE, NodeSelector.LEADER);
        case TRUNCATE, OLDER -> List.of(NodeSelector.ONE);
      };
    }
  }

  /** The kinds that a replicated log must survive. */
  static final List<Kind> TOLERABLE = List.of(Kind.SLOW, Kind.FULL, Kind.EIO, Kind.FLIP);

  /** The family's name. */
  public static final String FAMILY = "disk";

  private static final String MILLIS = "millis";

  /** Copies the list, which must not be empty. */
  public DiskFault {
    kinds = List.copyOf(kinds);
    if (kinds.isEmpty()) {
      throw new IllegalArgumentException("a disk needs at least one way to fail");
    }
  }

  @Override
  public String family() {
    return FAMILY;
  }

  @Override
  public String description() {
    return "make disks fail: "
        + Variants.words(kinds, Kind::word)
        + (kinds.equals(TOLERABLE) ? "; truncate and older only by name" : "");
  }

  @Override
  public boolean isTolerable() {
    return TOLERABLE.containsAll(kinds);
  }

  @Override
  public Set<Capability> needs() {
    Set<Capability> needs = EnumSet.noneOf(Capability.class);
    kinds.forEach(kind -> needs.add(kind.capability));
    return needs;
  }

  /** Returns the variants that need no more than these capabilities, as on the command line. */
  public List<String> possible(Set<Capability> capabilities) {
    return kinds.stream()
        .filter(kind -> capabilities.contains(kind.capability))
        .map(kind -> FAMILY + ":" + kind.word())
        .toList();
  }

  @Override
  public Fault only(String variant) {
    return new DiskFault(
        List.of(Variants.find(FAMILY, variant, List.of(Kind.values()), Kind::word)));
  }

  @Override
  public FaultInjection choose(FaultContext context, RandomGenerator random) {
    Kind kind = kinds.get(random.nextInt(kinds.size()));
    List<NodeSelector> selectors = kind.selectors();
    NodeSelector selector = selectors.get(random.nextInt(selectors.size()));
    List<String> nodes = selector.select(context, random);
    return new OnDisks(
        kind,
        kind.word() + " " + selector.word(context) + ": " + String.join(" ", nodes),
        nodes,
        0);
  }

  @Override
  public FaultInjection repeat(String what, Map<String, Object> json) {
    InjectionDetails details = new InjectionDetails(FAMILY, json);
    Kind kind = Variants.find(FAMILY, details.word("kind"), List.of(Kind.values()), Kind::word);
    return new OnDisks(kind, what, details.nodes(), millis(kind, details));
  }

  private static long millis(Kind kind, InjectionDetails details) {
    if (!details.json().containsKey(MILLIS)) {
      return 0;
    }
    long millis = details.time(MILLIS, TimeUnit.MILLISECONDS);
    if (kind != Kind.SLOW || millis < 1) {
      throw new IllegalArgumentException(
          "'millis' says how long each fsync of a slow disk takes, at least 1; found %d for %s"
              .formatted(millis, kind.word()));
    }
    return millis;
  }

  /**
   * @param millis how long each fsync takes; 0 if it is drawn
   */
  private record OnDisks(Kind kind, String what, List<String> nodes, long millis)
      implements NodeInjection {
    @Override
    public String family() {
      return FAMILY;
    }

    @Override
    public Map<String, Object> details() {
      Map<String, Object> details = new LinkedHashMap<>();
      details.put("kind", kind.word());
      details.put("nodes", nodes);
      if (millis > 0) {
        details.put(MILLIS, millis);
      }
      return details;
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      Set<String> victims = new LinkedHashSet<>(nodes);
      return millis > 0
          ? cluster.slowDisks(Duration.ofMillis(millis), victims)
          : cluster.spoil(kind, victims);
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return cluster.restore(kind, new LinkedHashSet<>(nodes));
    }
  }
}
