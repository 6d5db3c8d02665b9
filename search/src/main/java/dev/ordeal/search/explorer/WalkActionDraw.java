package dev.ordeal.search.explorer;

import dev.ordeal.harness.target.ActionVariation;
import dev.ordeal.harness.target.ActionVariation.Use;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.runner.walk.OfferedActions;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The actions of one walk of a search. Every walk has the upgrade and the actions that the user has
 * named; some have the others.
 *
 * @param target with the settings that they need
 * @param faults each as on the command line
 */
record WalkActionDraw(Target target, List<String> faults) {
  /** Separates this draw from the others of the walk's seed. */
  private static final long SALT = 0x6163_7469_6f6eL;

  private static final int MEMBERS_ONE_IN = 5;
  private static final int MAINTENANCE_ONE_IN = 4;

  static WalkActionDraw of(ExplorationSpace space, Target target, int nodes, long seed) {
    if (!space.hasActions() || !space.isOfJavaPrograms()) {
      return new WalkActionDraw(target, List.of());
    }
    SplittableRandom random = new SplittableRandom(seed ^ SALT);
    boolean changesMembers = space.isGeneral() && random.nextInt(MEMBERS_ONE_IN) == 0;
    boolean maintains = space.isGeneral() && random.nextInt(MAINTENANCE_ONE_IN) == 0;
    boolean rollsBack = random.nextBoolean();
    Target maintained = maintains ? varied(target, Use.MAINTENANCE, seed) : target;
    OfferedActions offered = offered(maintained, nodes);
    Stream<String> drawn =
        offered.all().stream()
            .filter(kind ->
                switch (kind) {
                  case ActionFault.UPGRADE -> true;
                  case ActionFault.ROLLBACK -> rollsBack;
                  case ActionFault.MEMBERS -> changesMembers;
                  default -> maintains;
                });
    List<String> kinds =
        Stream.concat(drawn, offered.named(space.namedActions()).stream()).distinct().toList();
    return new WalkActionDraw(
        kinds.contains(ActionFault.MEMBERS)
            ? varied(offered.target(), Use.MEMBERS, seed)
            : maintained,
        kinds.stream().map(ActionFault::word).toList());
  }

  /** Draws the settings for one use that the user has not set. */
  static Target varied(Target target, Use use, long seed) {
    SplittableRandom random = new SplittableRandom((seed ^ SALT) + use.name().hashCode());
    Target varied = target;
    for (Variation<?> each : ActionVariation.offeredBy(target, use)) {
      if (random.nextBoolean() && !target.settings().isGiven(each.setting())) {
        varied = varied.with(each.drawn(varied.settings(), random));
      }
    }
    return varied;
  }

  private static OfferedActions offered(Target target, int nodes) {
    return new OfferedActions(
        OfferedActions.allowingMemberChanges(target).orElse(target), target.nodeNames(nodes));
  }

  /** Returns why a search cannot take the actions that it was asked for. */
  static Optional<String> refusal(ExplorationSpace space) {
    boolean isAsked =
        !space.namedActions().isEmpty()
            || TargetAbilities.of(space.target())
                .find(UpgradableTarget.class)
                .flatMap(UpgradableTarget::upgradeTo)
                .isPresent();
    if (isAsked && !space.hasActions()) {
      return Optional.of(
          "actions=false turns off the upgrade or action that is asked for: leave one of them out");
    }
    if (isAsked && space.walkFaults().isEmpty() && RecoveryStrategy.trials(space).isEmpty()) {
      return Optional.of("upgrades and other actions are steps of a walk: add 'walk' to --nemesis");
    }
    return offered(space.target(), space.size(3)).refusal(space.namedActions());
  }
}
