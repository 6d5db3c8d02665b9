package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.environments.egress.SharedHosts;
import dev.ordeal.environments.local.HostProcess;
import dev.ordeal.environments.local.link.PortSwitch;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The copies of a stack in the cluster of one context. */
final class KubernetesCopies implements RealStack.Copies {
  /** The cluster's room is unknown. If a further copy is not scheduled, the search does without. */
  private static final int COPIES = 4;

  /** Pods that start side by side can miss the deadlines of their probes. */
  private static final int STARTS = 1;

  /**
   * A copy that starts beside others gets this many times as long as the first. On a busy node its
   * liveness probes may restart it for ever, while the whole table waits.
   */
  private static final int SLOWER_START = 3;

  private static final Duration LEAST_START = Duration.ofMinutes(1);

  private final KubernetesTarget target;
  private final String context;
  private final List<KubernetesDeployment> started = new ArrayList<>();
  private final EgressPolicy egress = new EgressPolicy();
  private final LastingDisks disks = new LastingDisks();
  private Optional<PortSwitch<ServiceRoutes>> ports = Optional.empty();
  private Optional<Duration> firstStart = Optional.empty();

  KubernetesCopies(KubernetesTarget target, String context) {
    this.target = target;
    this.context = context;
    if (target.sharedPlaces().isEmpty()) {
      egress.become(EgressPolicy.State.CLOSED, "a NetworkPolicy");
    } else {
      egress.become(
          EgressPolicy.State.OPEN,
          "you have shared %s on Kubernetes".formatted(String.join(", ", target.sharedPlaces())));
    }
  }

  /** Takes the ports, once. */
  private synchronized PortSwitch<ServiceRoutes> prepare() throws EnvironmentException {
    if (ports.isEmpty()) {
      try {
        HostProcess.removeLeftovers();
        ports = Optional.of(ServicePort.hold(target.servicePorts()));
      } catch (ClusterException | IOException e) {
        throw new EnvironmentException(e.getMessage(), e);
      }
    }
    return ports.get();
  }

  @Override
  public Environment environment(boolean onlyCreates, Duration startLimit) {
    return new Environment() {
      @Override
      public String name() {
        return KubernetesSettings.FILES.name();
      }

      @Override
      public Set<Capability> capabilities() {
        return WorkloadCluster.CAPABILITIES;
      }

      @Override
      public void check(Target same) throws EnvironmentException {
        prepare();
      }

      @Override
      public Deployment launch(Target same, ClusterPlan plan) throws EnvironmentException {
        return launch(same, plan, LaunchProgress.NONE);
      }

      @Override
      public Deployment launch(Target same, ClusterPlan plan, LaunchProgress progress)
          throws EnvironmentException {
        return start(
            new KubernetesDeployment(target, context, startLimit, prepare(), egress, disks),
            startLimit,
            progress);
      }

      @Override
      public List<Leftover> leftovers() throws EnvironmentException {
        try {
          return Namespace.leftovers(context);
        } catch (ClusterException e) {
          throw new EnvironmentException(e.getMessage(), e);
        }
      }
    };
  }

  private Deployment start(KubernetesDeployment copy, Duration startLimit, LaunchProgress progress)
      throws EnvironmentException {
    boolean hasStarted = false;
    try {
      long beganNanos = System.nanoTime();
      copy.launch(limitOfNext(startLimit), progress);
      add(copy, Duration.ofSeconds(Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds()));
      hasStarted = true;
      return copy;
    } catch (ClusterException | IOException e) {
      throw new EnvironmentException(e.getMessage(), e);
    } finally {
      if (!hasStarted) {
        copy.close();
      }
    }
  }

  private synchronized Duration limitOfNext(Duration startLimit) {
    started.removeIf(KubernetesDeployment::isClosed);
    return firstStart
        .filter(any -> !started.isEmpty())
        .map(first -> Collections.max(List.of(LEAST_START, first.multipliedBy(SLOWER_START))))
        .filter(limit -> limit.compareTo(startLimit) < 0)
        .orElse(startLimit);
  }

  private synchronized void add(KubernetesDeployment copy, Duration start) {
    started.add(copy);
    firstStart = firstStart.or(() -> Optional.of(start));
  }

  @Override
  public Optional<String> obstacle() {
    return target.sharedPlaces().stream()
        .filter(name -> !SharedHosts.isHost(name))
        .findAny()
        .map(any -> SHARED);
  }

  @Override
  public EgressPolicy egress() {
    return egress;
  }

  @Override
  public List<String> hindrances() {
    List<String> all = new ArrayList<>();
    target.isolation().all().stream()
        .filter(each -> each.is("CronJob") && !target.isTest(each))
        .map(each -> "Ordeal has suspended " + each.id() + ", which the tests may wait for.")
        .forEach(all::add);
    if (!target.isolation().sharesAllHosts()) {
      all.add(
          "Ordeal has closed the way out by a NetworkPolicy; if the stack needs a host outside, name it in --share.");
    }
    return all;
  }

  @Override
  public List<String> leftBehind() {
    return disks.notes();
  }

  @Override
  public boolean runAlone() {
    return false;
  }

  @Override
  public synchronized boolean keepsClients() {
    return ports.filter(PortSwitch::keepsClients).isPresent();
  }

  @Override
  public RealStack.Fit fit() {
    return new RealStack.Fit(COPIES, STARTS, Optional.empty());
  }

  @Override
  public synchronized void close() {
    ports.ifPresent(PortSwitch::close);
  }
}
