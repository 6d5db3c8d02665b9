package dev.ordeal.runner.walk;

import dev.ordeal.harness.target.ActionVariation;
import dev.ordeal.harness.target.MaintainedTarget;
import dev.ordeal.harness.target.MembershipTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Fault;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of {@link ActionFault} that a target offers in a cluster of these nodes. */
public record OfferedActions(Target target, List<String> nodes) {
  private static final int FEWEST_MEMBERS = 3;

  /** Returns the kinds that these faults name, and for a general name those that are offered. */
  public List<String> named(List<Fault> faults) {
    return faults.stream()
        .flatMap(
            fault -> fault instanceof ActionFault action ? kinds(action).stream() : Stream.empty())
        .distinct()
        .toList();
  }

  private List<String> kinds(ActionFault fault) {
    return fault
        .kind()
        .map(kind -> kind.equals(ActionFault.MAINTENANCE) ? tasks() : List.of(kind))
        .orElseGet(this::all);
  }

  /** Returns all that is offered. */
  public List<String> all() {
    return Stream.concat(
            Stream.of(ActionFault.UPGRADE, ActionFault.ROLLBACK, ActionFault.MEMBERS)
                .filter(kind -> refusal(kind).isEmpty()),
            tasks().stream())
        .toList();
  }

  private List<String> tasks() {
    return TargetAbilities.of(target).maintenance().stream()
        .filter(task -> nodes.size() >= task.fewestNodes())
        .map(MaintainedTarget.Task::name)
        .toList();
  }

  private Optional<UpgradableTarget> upgradable() {
    return TargetAbilities.of(target).find(UpgradableTarget.class);
  }

  /** Returns why the target's upgrade, or an action among these faults, is impossible. */
  public Optional<String> refusal(List<Fault> faults) {
    Optional<String> refusal = upgradable().flatMap(UpgradableTarget::upgradeRefusal);
    for (Fault fault : faults) {
      if (refusal.isEmpty() && fault instanceof ActionFault action) {
        refusal =
            action.kind().isPresent()
                ? refusal(action.kind().get())
                : unless(!all().isEmpty(), "offers no action with these settings");
      }
    }
    return refusal;
  }

  private Optional<String> refusal(String kind) {
    String lacks = "lacks the action '" + kind + "': ";
    return switch (kind) {
      case ActionFault.RESTART -> Optional.empty();
      case ActionFault.UPGRADE ->
          unless(
              target.upgraded().isPresent(),
              lacks
                  + (target.settings().find(UpgradableTarget.UPGRADE_TO.name()).isPresent()
                      ? "set upgrade-to"
                      : "it names no next version"));
      case ActionFault.ROLLBACK ->
          refusal(ActionFault.UPGRADE)
              .or(() ->
                  unless(
                      upgradable().filter(UpgradableTarget::rollsBack).isPresent(),
                      lacks + "this upgrade has no way back"));
      case ActionFault.MEMBERS -> whyMembersStay().flatMap(why -> unless(false, lacks + why));
      default ->
          tasks().isEmpty()
              ? unless(false, lacks + whyNoTasks())
              : unless(
                  kind.equals(ActionFault.MAINTENANCE) || tasks().contains(kind),
                  lacks + "it has " + String.join(", ", all()));
    };
  }

  private String whyNoTasks() {
    for (Variation<?> each : ActionVariation.offeredBy(target, ActionVariation.Use.MAINTENANCE)) {
      List<String> tasks =
          new OfferedActions(target.with(each.extreme(target.settings())), nodes).tasks();
      if (!tasks.isEmpty()) {
        return "set %s=%s for %s"
            .formatted(each.setting().name(), each.values().get(0), String.join(", ", tasks));
      }
    }
    return "it names no maintenance for this cluster";
  }

  private Optional<String> whyMembersStay() {
    Optional<Target> allowing = allowingMemberChanges(target);
    if (allowing.isEmpty()) {
      return Optional.of("as it is set up, it has no way to change them");
    }
    if (nodes.size() < FEWEST_MEMBERS || !target.groups(nodes).equals(List.of(nodes))) {
      return Optional.of("that needs one group of at least " + FEWEST_MEMBERS + " nodes");
    }
    return allowing.get().settings().toJson().entrySet().stream()
        .filter(each -> !target.settings().toJson().entrySet().contains(each))
        .findFirst()
        .map(each -> "set " + each);
  }

  /** Returns the target with the settings that a change of members needs, if it has that action. */
  public static Optional<Target> allowingMemberChanges(Target target) {
    return TargetAbilities.of(target)
        .find(MembershipTarget.class)
        .flatMap(MembershipTarget::allowingMemberChanges);
  }

  private Optional<String> unless(boolean isOffered, String why) {
    return isOffered ? Optional.empty() : Optional.of("target " + target.name() + " " + why);
  }
}
