package dev.ordeal.environments;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.OperatorAction;
import dev.ordeal.nemesis.Scheduler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Carries out {@link OperatorAction}s on simulated or real nodes, in the scheduler's thread. */
public final class ClusterActions {
  private static final long SECOND = 1_000_000_000L;
  private static final long ANSWER_SECONDS = 10;

  /** How long the nodes are asked for one change of members. */
  private static final long CHANGE_NANOS = 15 * SECOND;

  /** What a node runs; {@code joinsAt} is as in its view. */
  public record Setup(Target target, OptionalLong joinsAt) {}

  /** A request to a node, which completes with whether it was done. */
  public interface Request {
    CompletionStage<Boolean> send(Target target, ClientView view);
  }

  /** What an environment provides. */
  public interface Nodes {
    List<String> names();

    boolean runs(String node);

    /** Sends a request from where clients run. */
    CompletionStage<Boolean> ask(String node, Request request);

    /** Sets a node up for its next start; if {@code anew}, without its process and its files. */
    CompletionStage<Evidence> install(String node, Setup setup, boolean anew);
  }

  private final Scheduler scheduler;
  private final Target target;
  private final Nodes nodes;
  private final Map<String, Setup> setups = new HashMap<>();

  /** The nodes that the cluster was asked to do without. */
  private final Set<String> unwanted = new HashSet<>();

  /** Those for which it has agreed. */
  private final Set<String> removed = new HashSet<>();

  /** The last change of members; asking for it again does not count as another. */
  private Optional<OperatorAction> change = Optional.empty();

  private long changes;

  public ClusterActions(Scheduler scheduler, Target target, Nodes nodes) {
    this.scheduler = scheduler;
    this.target = target;
    this.nodes = nodes;
  }

  public CompletionStage<Evidence> act(OperatorAction action) {
    String node = action.node();
    Setup setup = setups.getOrDefault(node, new Setup(target, OptionalLong.empty()));
    return switch (action.verb()) {
      case UPGRADE ->
          install(node, new Setup(target.upgraded().orElseThrow(), setup.joinsAt), false);
      case ROLLBACK -> install(node, new Setup(target, setup.joinsAt), false);
      case ERASE ->
          removed.contains(node)
              ? install(node, new Setup(setup.target, OptionalLong.of(changes + 1)), true)
              : CompletableFuture.completedFuture(
                  Evidence.same(
                      List.of(node),
                      Status.REFUSED,
                      "it may still be a member, so it keeps its data"));
      case MAINTAIN ->
          ask(node, task(action.kind())).thenApply(seen -> new Evidence(Map.of(node, seen)));
      case REMOVE, ADD -> changeMembers(action);
    };
  }

  private CompletionStage<Evidence> install(String node, Setup setup, boolean anew) {
    setups.put(node, setup);
    return nodes.install(node, setup, anew);
  }

  private static Request task(String name) {
    return (target, view) ->
        Probe.ask(() -> {
          TargetAbilities.of(target).maintenance().stream()
              .filter(task -> task.name().equals(name))
              .findFirst()
              .orElseThrow()
              .work()
              .run(view);
          return true;
        });
  }

  private CompletionStage<Evidence> changeMembers(OperatorAction action) {
    if (!change.equals(Optional.of(action))) {
      change = Optional.of(action);
      changes++;
    }
    removed.remove(action.node());
    boolean adds = action.verb() == OperatorAction.Verb.ADD;
    List<String> others =
        nodes.names().stream().filter(each -> !each.equals(action.node())).toList();
    if (adds) {
      unwanted.remove(action.node());
    } else {
      unwanted.add(action.node());
    }
    // A node that is to leave may lead.
    return new InTurn(adds ? others : nodes.names())
        .from(0)
        .thenApply(seen -> {
          if (!adds && seen.status() == Status.INSTALLED) {
            removed.add(action.node());
          }
          return new Evidence(Map.of(action.node(), seen));
        });
  }

  private Request latestMembers() {
    long number = changes;
    List<String> members = nodes.names().stream().filter(each -> !unwanted.contains(each)).toList();
    return (own, view) -> own.changeMembers(view, number, members);
  }

  /** Asks one running node after the other, until one agrees or the time is up. */
  private final class InTurn {
    private final long began = scheduler.now();
    private final Request first = latestMembers();
    private final Map<String, String> answers = new TreeMap<>();
    private final List<String> asked;

    InTurn(List<String> asked) {
      this.asked = asked;
    }

    CompletionStage<Effect> from(int index) {
      if (scheduler.now() >= began + CHANGE_NANOS) {
        return CompletableFuture.completedFuture(
            new Effect(
                Status.UNOBSERVED, "no node agreed: " + String.join("; ", answers.values())));
      }
      if (index == asked.size()) {
        CompletableFuture<Integer> again = new CompletableFuture<>();
        scheduler.schedule(scheduler.now() + SECOND, () -> again.complete(0));
        return again.thenCompose(this::from);
      }
      String node = asked.get(index);
      // A late try asks for the latest members, or it would undo a later removal.
      return ask(node, scheduler.now() < began + SECOND ? first : latestMembers())
          .thenCompose(seen -> {
            answers.put(node, seen.seen());
            return seen.status() == Status.INSTALLED
                ? CompletableFuture.completedFuture(seen)
                : from(index + 1);
          });
    }
  }

  private CompletionStage<Effect> ask(String node, Request request) {
    if (!nodes.runs(node)) {
      return CompletableFuture.completedFuture(new Effect(Status.REFUSED, node + " does not run"));
    }
    CompletableFuture<Effect> seen = new CompletableFuture<>();
    scheduler.schedule(
        scheduler.now() + ANSWER_SECONDS * SECOND,
        () ->
            seen.complete(
                new Effect(
                    Status.UNOBSERVED, node + " gave no answer within " + ANSWER_SECONDS + " s")));
    nodes
        .ask(node, request)
        .thenApply(done ->
            done
                ? new Effect(Status.INSTALLED, node + " has done it")
                : new Effect(Status.REFUSED, node + " refuses"))
        .exceptionally(failure ->
            new Effect(
                Status.UNOBSERVED,
                node + ": " + String.valueOf(failure.getCause()).replaceAll("\\s+", " ").strip()))
        .thenAccept(effect -> scheduler.execute(() -> seen.complete(effect)));
    return seen;
  }
}
