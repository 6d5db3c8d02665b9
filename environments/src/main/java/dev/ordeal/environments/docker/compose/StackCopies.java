package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.environments.stack.Stack;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * What the copies of one Compose stack share while a search lasts: the ports on this machine, and
 * the names of containers, which only one copy could have. Thread-safe.
 */
public abstract class StackCopies implements RealStack.Copies {
  /** The tests on the host run one at a time, and Docker has addresses for about 30 networks. */
  private static final int MOST_COPIES = 8;

  /** The copies leave half of the free memory, since a service grows, and a third of the cores. */
  private static final double SHARE_OF_MEMORY = 0.5;

  private static final double SHARE_OF_CORES = 0.67;

  /** Further copies would spend the first minutes on their starts, and leave no time for faults. */
  private static final Duration ALL_STARTS = Duration.ofMinutes(2);

  /**
   * This many give a control, the calls and two cells a copy each, however costly their starts are.
   */
  private static final int COPIES_OF_ANY_COST = 4;

  /** A start that has used less processor time has mostly waited, and would do so again. */
  private static final Duration COSTLY_START = Duration.ofSeconds(5);

  private boolean isAlone;
  private boolean lacksNames;
  private final EgressPolicy egress = new EgressPolicy();
  private Optional<String> obstacle = Optional.empty();
  private volatile List<String> replacedNetworks = List.of();
  private volatile Optional<String> unreadOverride = Optional.empty();
  private Optional<HostPorts> ports = Optional.empty();
  private final List<Launched> launched = new CopyOnWriteArrayList<>();
  private final KeptData kept = new KeptData();

  private record Launched(OwnProject project, HelperContainers helpers) {}

  /** Prepares for copies that run beside each other, or each alone. */
  protected StackCopies(boolean isAlone) {
    this.isAlone = isAlone;
  }

  /** How one more copy is launched. */
  public record Launch(StackCopies copies, boolean onlyCreates, boolean hasKeptData) {
    Optional<KeptData> keptData() {
      return Optional.of(copies.kept).filter(any -> hasKeptData);
    }
  }

  @Override
  public EgressPolicy egress() {
    return egress;
  }

  synchronized void allowOnlyOne(String why) {
    isAlone = true;
    obstacle = obstacle.or(() -> Optional.of(why));
  }

  @Override
  public synchronized Optional<String> obstacle() {
    return obstacle;
  }

  /** Hears for which of the user's external networks each copy gets an empty one. */
  void replace(List<String> networks) {
    replacedNetworks = networks;
  }

  void leaveUnread(Optional<String> override) {
    unreadOverride = override;
  }

  @Override
  public List<String> hindrances() {
    List<String> all = new ArrayList<>();
    unreadOverride.ifPresent(words -> all.add(words + "."));
    replacedNetworks.stream()
        .map(
            "Ordeal has replaced your external network %s by an empty one; if the stack needs a server there, add --share %1$s,all-hosts."
                ::formatted)
        .forEach(all::add);
    if (egress.state() == EgressPolicy.State.CLOSED) {
      all.add(
          "Ordeal has closed the way out by %s; if the stack needs the outside, add --share all-hosts."
              .formatted(egress.why()));
    }
    return all;
  }

  @Override
  public synchronized boolean runAlone() {
    boolean gainsNames = lacksNames;
    isAlone = true;
    lacksNames = false;
    return gainsNames;
  }

  /** Returns whether a new copy may give its containers these names of the file. */
  synchronized boolean allowsNames(List<String> names) {
    lacksNames |= !isAlone && !names.isEmpty();
    return isAlone;
  }

  void add(OwnProject copy, HelperContainers helpers) {
    launched.add(new Launched(copy, helpers));
  }

  /** Holds the stack's ports unless an earlier copy has, and refuses if one is in use. */
  synchronized HostPorts holdPorts(DockerClient client, Stack stack) throws EnvironmentException {
    if (ports.isEmpty()) {
      try {
        ports = Optional.of(new HostPorts(client, stack));
        ports.get().obstacle().ifPresent(this::allowOnlyOne);
      } catch (IOException e) {
        throw new EnvironmentException("cannot hold the published ports: " + e.getMessage(), e);
      }
    }
    return ports.get();
  }

  @Override
  public synchronized boolean keepsClients() {
    return ports.filter(HostPorts::keepsClients).isPresent();
  }

  @Override
  public RealStack.Keeping keepData() throws IOException {
    Launched first = oldest();
    if (obstacle().isPresent()
        || !KeptData.hasAny(first.project())
        || StackSize.of(first.project()).work().compareTo(COSTLY_START) < 0) {
      return RealStack.Keeping.NOT_WORTH_IT;
    }
    return kept.take(first.project(), first.helpers())
        ? RealStack.Keeping.KEPT
        : RealStack.Keeping.FAILED;
  }

  @Override
  public RealStack.Fit fit() throws IOException {
    StackSize size = StackSize.of(oldest().project());
    int starts = size.engineCores();
    if (size.bytes() == 0) {
      return new RealStack.Fit(
          1,
          starts,
          Optional.of("Docker does not say how much memory it needs; --threads sets the number"));
    }
    double byMemory = 1 + SHARE_OF_MEMORY * size.freeBytes() / size.bytes();
    double byCores = SHARE_OF_CORES * size.engineCores() / size.cores();
    double byStarts =
        Math.max(
            COPIES_OF_ANY_COST,
            1.0 * ALL_STARTS.toMillis() * size.engineCores() / size.work().toMillis());
    int room = (int) Math.min(Math.min(MOST_COPIES, byStarts), Math.min(byMemory, byCores));
    String words =
        String.format(
            Locale.ROOT,
            "it is too large for a second: it uses %d MB with %d MB free, and %.1f of %d cores",
            size.bytes() >> 20,
            size.freeBytes() >> 20,
            size.cores(),
            size.engineCores());
    return new RealStack.Fit(
        Math.max(1, room), starts, Optional.of(words).filter(any -> room <= 1));
  }

  private Launched oldest() {
    return launched.stream()
        .filter(copy -> !copy.project().running().isEmpty())
        .findFirst()
        .orElse(launched.get(0));
  }

  @Override
  public synchronized void close() {
    ports.ifPresent(HostPorts::close);
    kept.close();
  }
}
