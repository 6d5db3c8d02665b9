package dev.ordeal.environments;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.targetapi.log.Log;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Changes the members of a running cluster, and observes which nodes have its data. Its methods
 * block; only one thread may call them at a time.
 */
public final class LiveMembers {
  private static final Log LOG = Log.of(LiveMembers.class);
  private static final String INTERRUPTED = "interrupted: the cluster is being closed";
  private static final Duration ANSWER = Duration.ofSeconds(3);
  private static final Duration AGREED = Duration.ofSeconds(15);
  private static final Duration MOVED = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Target target;
  private final List<String> nodes;
  private final Function<String, ClientView> views;
  private final PresentMembers present;
  private long changes;

  /**
   * Creates it for a cluster of which all nodes are members.
   *
   * @param views returns where the clients of a node find the cluster
   */
  public LiveMembers(Target target, List<String> nodes, Function<String, ClientView> views) {
    this.target = target;
    this.nodes = List.copyOf(nodes);
    this.views = views;
    this.present = new PresentMembers(nodes);
  }

  /** Removes some members, and waits until no data is left on them. */
  public Evidence leave(Set<String> leaving) {
    return change(leaving, false);
  }

  /** Adds nodes that have left, and waits until they have data. */
  public Evidence join(Set<String> joining) {
    return change(joining, true);
  }

  /** Notes that the data of nodes will be deleted, or tells why the cluster could not recover. */
  public Optional<String> wipe(Set<String> nodes) {
    try {
      return present.wipe(nodes, ready(), reported());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of(INTERRUPTED);
    }
  }

  private Set<String> ready() throws InterruptedException {
    Set<String> ready = new TreeSet<>();
    for (String each : nodes) {
      CompletionStage<Optional<String>> unready =
          Unready.ask(() -> target.ready(views.apply(each)));
      if (answer(each, unready, Optional.of("no answer")).isEmpty()) {
        ready.add(each);
      }
    }
    return ready;
  }

  private Evidence change(Set<String> changed, boolean isMember) {
    try {
      return awaitChange(changed, isMember);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Evidence.same(changed, Status.REFUSED, INTERRUPTED);
    }
  }

  private Evidence awaitChange(Set<String> changed, boolean isMember) throws InterruptedException {
    if (isMember) {
      present.join(changed);
    } else {
      Optional<String> refusal = present.leave(changed, ready());
      if (refusal.isPresent()) {
        return Evidence.same(changed, Status.REFUSED, refusal.get());
      }
    }
    List<String> members = present.names();
    changes++;
    long deadline = System.nanoTime() + AGREED.toNanos();
    while (!isAgreed(members)) {
      if (System.nanoTime() > deadline) {
        return Evidence.same(changed, Status.REFUSED, "the cluster did not agree to new members");
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
    }
    deadline = System.nanoTime() + MOVED.toNanos();
    GroupMembers reported = reported();
    while (!reported.show(changed, isMember) && System.nanoTime() < deadline) {
      TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
      reported = reported();
    }
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (String each : changed) {
      effects.put(each, reported.effect(each, isMember));
    }
    return new Evidence(effects);
  }

  /** Asks one node after the other, since some may not run. */
  private boolean isAgreed(List<String> members) throws InterruptedException {
    for (String each : nodes) {
      if (answer(each, target.changeMembers(views.apply(each), changes, members), false)) {
        return true;
      }
    }
    return false;
  }

  private GroupMembers reported() throws InterruptedException {
    List<Map<String, Set<String>>> reports = new ArrayList<>();
    for (String each : nodes) {
      reports.add(answer(each, target.members(views.apply(each)), Map.of()));
    }
    return new GroupMembers(reports);
  }

  private static <T> T answer(String node, CompletionStage<T> question, T otherwise)
      throws InterruptedException {
    try {
      return question.toCompletableFuture().get(ANSWER.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("{} did not answer", node, e);
      return otherwise;
    }
  }
}
