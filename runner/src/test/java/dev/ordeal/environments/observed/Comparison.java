package dev.ordeal.environments.observed;

import dev.ordeal.environments.Deployment;
import dev.ordeal.harness.Await;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.FaultInjection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/** Injects a fault again and again, and compares its evidence with what the nodes see. */
final class Comparison {
  private static final int PATIENCE_SECONDS = 20;

  /** Evidence that makes no claim, as the engine of a busy machine did not answer in time. */
  private static final Pattern UNOBSERVED = Pattern.compile("cannot be observed|not confirmed");

  private final Deployment deployment;
  private final Nodes nodes;
  private final ClientLoad load;
  private final SplittableRandom random;
  private final List<String> disagreements = new ArrayList<>();

  /** The fault that is in force already, in words. */
  private String during = "";

  private int injections;
  private int unconfirmed;

  Comparison(Deployment deployment, Nodes nodes, ClientLoad load, long seed) {
    this.deployment = deployment;
    this.nodes = nodes;
    this.load = load;
    this.random = new SplittableRandom(seed);
  }

  /** Injects the fault into nodes chosen at random, and heals it. */
  void inject(Fault fault) {
    inject(choose(fault, List.of()));
    Await.until("ready again", () -> Await.result(deployment.ready()));
  }

  /** Injects and heals the second fault while the first one is in force. */
  void inject(Fault first, Fault second) {
    FaultInjection earlier = choose(first, List.of());
    List<String> victims =
        ((List<?>) earlier.details().get("nodes")).stream().map(Object::toString).toList();
    FaultInjection later = choose(second, random.nextBoolean() ? victims : List.of());
    if (!earlier.goesWith(later)) {
      return;
    }
    Evidence begun = Await.result(earlier.inject(deployment.cluster()));
    during = " during " + earlier.family() + " " + earlier.what();
    inject(later);
    Evidence healed = Await.result(earlier.heal(deployment.cluster()));
    if (healed.status() == Status.INSTALLED && !Nodes.await(PATIENCE_SECONDS, nodes::areWhole)) {
      disagree(
          "%s%s: %s, then %s, but not all nodes are whole"
              .formatted(later.what(), during, begun.toJson(), healed.toJson()));
    }
    during = "";
    Await.until("ready again", () -> Await.result(deployment.ready()) && nodes.areWhole());
  }

  private FaultInjection choose(Fault fault, List<String> previous) {
    String leader = nodes.names().get(random.nextInt(nodes.names().size()));
    return fault.choose(
        new FaultContext(
            nodes.names(),
            Map.of("all", leader),
            previous,
            deployment.cluster().programs(),
            deployment.cluster().machines()),
        random);
  }

  private void inject(FaultInjection injection) {
    Observer observer = Observer.of(injection, nodes, load);
    observer.before();
    injections++;
    String what = injection.family() + " " + injection.what() + during;
    compare(what, Await.result(injection.inject(deployment.cluster())), observer, true);
    compare("end of " + what, Await.result(injection.heal(deployment.cluster())), observer, false);
  }

  /** A fault is there or not; nodes without evidence must have nothing of it. */
  private void compare(String what, Evidence evidence, Observer observer, boolean begun) {
    Map<String, Effect> seen = begun ? observer.during() : observer.after();
    boolean isUnconfirmed = false;
    for (String node : nodes.names()) {
      Effect effect = seen.get(node);
      Evidence.Effect said = evidence.effects().get(node);
      boolean isRight;
      if (effect.amount() == Effect.Amount.UNKNOWN) {
        isRight = true;
      } else if (said == null) {
        isRight = effect.isNone() || (begun && observer.reachesOthers() && effect.isAll());
      } else if (UNOBSERVED.matcher(said.seen()).find()) {
        isUnconfirmed = true;
        isRight = true;
      } else {
        isUnconfirmed |= said.status() != Status.INSTALLED;
        isRight =
            switch (said.status()) {
              case INSTALLED -> begun ? effect.isAll() : effect.isNone();
              case PARTLY -> !begun || !effect.isNone();
              case UNOBSERVED -> true;
              case REFUSED -> begun ? effect.isNone() : !effect.isNone();
            };
      }
      if (!isRight) {
        disagree(
            "%s: of %s the evidence says %s, and the node sees %s"
                .formatted(what, node, said, effect));
      }
    }
    if (isUnconfirmed) {
      unconfirmed++;
      System.out.println("not confirmed: " + what + ": " + evidence.toJson());
    }
  }

  private void disagree(String words) {
    disagreements.add(words);
    System.out.println(words);
  }

  List<String> disagreements() {
    return disagreements;
  }

  @Override
  public String toString() {
    return "%d | %d | %d |".formatted(injections, unconfirmed, disagreements.size());
  }
}
