package dev.ordeal.harness.target;

import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Fault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a target can do and what it promises. No other code tests the type of a target, because a
 * target may wrap others: its roles, the built-in target of a target file, the clients of a Compose
 * file, or the original of a {@link JoinedTarget} or a {@link Server}.
 */
public final class TargetAbilities {
  /**
   * The abilities that depend on how nodes are launched. A wrapper launches its nodes in its own
   * way, so it has only those that it implements. It inherits every other ability.
   */
  static final List<Class<? extends Target>> OF_LAUNCH =
      List.of(
          DescribedTarget.class,
          ImageTarget.class,
          InstalledTarget.class,
          JoiningTarget.class,
          MaintainedTarget.class,
          MembershipTarget.class,
          PartitionedTarget.class,
          RoleTarget.class,
          SearchableTarget.class,
          ServicesTarget.class,
          UpgradableTarget.class);

  private final Target target;
  private final List<Role> roles;

  /** The targets that it wraps. The last one has its clients. */
  private final List<TargetAbilities> wrapped;

  private TargetAbilities(Target target) {
    this.target = target;
    this.roles = target instanceof RoleTarget system ? system.roles() : List.of();
    this.wrapped =
        Stream.concat(original(target).stream(), roles.stream().map(Role::target))
            .map(TargetAbilities::new)
            .toList();
  }

  private static Optional<Target> original(Target target) {
    if (target instanceof DescribedTarget file) {
      return file.borrowedClients();
    }
    if (target instanceof ServicesTarget services) {
      return Optional.of(services.clients());
    }
    if (target instanceof JoinedTarget joined) {
      return Optional.of(joined.usual());
    }
    return target instanceof Server server ? server.original() : Optional.empty();
  }

  public static TargetAbilities of(Target target) {
    return new TargetAbilities(target);
  }

  /** Returns the target that has this ability: the target itself, or the one with its clients. */
  public <T extends Target> Optional<T> find(Class<T> ability) {
    if (ability.isInstance(target)) {
      return Optional.of(ability.cast(target));
    }
    return wrapped.isEmpty() || OF_LAUNCH.stream().anyMatch(own -> own.isAssignableFrom(ability))
        ? Optional.empty()
        : wrapped.get(wrapped.size() - 1).find(ability);
  }

  public boolean has(Class<? extends Target> ability) {
    return find(ability).isPresent();
  }

  /** Returns its roles; none if all nodes run the same program. */
  public List<Role> roles() {
    return roles;
  }

  /** Returns the nodes of each role; none unless the target decides which nodes there are. */
  public List<List<String>> nodesOfRoles() {
    return target instanceof ServicesTarget services
        ? services.nodesOfRoles()
        : roles.stream().map(Role::nodeNames).toList();
  }

  public List<Variation<?>> variations() {
    return find(SearchableTarget.class).map(SearchableTarget::variations).orElse(List.of());
  }

  public List<MaintainedTarget.Task> maintenance() {
    return find(MaintainedTarget.class).map(MaintainedTarget::maintenance).orElse(List.of());
  }

  public Optional<String> artifact() {
    return find(SearchableTarget.class).flatMap(SearchableTarget::artifact);
  }

  /** Returns the target for nodes that Ordeal has not set up. */
  public Target joining() {
    return find(JoiningTarget.class).map(JoiningTarget::joining).orElse(target);
  }

  /** Returns the target for nodes that name each other by these Compose services. */
  public Target withServices(Map<String, String> byNode) {
    return find(DescribedTarget.class).map(file -> file.withServices(byNode)).orElse(target);
  }

  /**
   * Returns why the system does not promise to survive a fault; empty if it does. A fault may hit
   * any node, so all roles must promise it.
   */
  public Optional<String> unpromised(Fault fault) {
    if (target.simulated().isEmpty()
        && fault instanceof DiskFault disk
        && disk.kinds().size() == 1
        && disk.kinds().get(0).isDamage()) {
      return survives(disk.kinds().get(0))
          ? Optional.empty()
          : Optional.of(target.name() + " does not say that it survives such damage to its files");
    }
    if (target instanceof PromisingTarget stated && stated.survivedFaults().isPresent()) {
      return isAmong(fault, stated.survivedFaults().get())
          ? Optional.empty()
          : Optional.of("it is not among the faults that " + target.name() + " survives");
    }
    Stream<Optional<String>> inherited =
        wrapped.stream().map(part -> part.unpromised(fault).or(() -> part.target.refusal(fault)));
    return find(SearchableTarget.class)
        .flatMap(own -> own.unpromised(fault))
        .or(() -> inherited.flatMap(Optional::stream).findFirst());
  }

  private static boolean isAmong(Fault fault, List<String> names) {
    return names.contains(fault.family())
        || (fault instanceof DiskFault disk
            && disk.kinds().stream().allMatch(kind -> names.contains(name(kind))));
  }

  private static String name(DiskFault.Kind kind) {
    return DiskFault.FAMILY + ":" + kind.word();
  }

  /** Returns the faults that damage files and are promised by name, such as {@code disk:flip}. */
  public List<String> promisedDamage() {
    return Stream.of(DiskFault.Kind.values())
        .filter(kind -> kind.isDamage() && survives(kind))
        .map(TargetAbilities::name)
        .toList();
  }

  private boolean survives(DiskFault.Kind damage) {
    if (target instanceof PromisingTarget stated && stated.survivedFaults().isPresent()) {
      return stated.survivedFaults().get().contains(name(damage));
    }
    return (target instanceof SearchableTarget own && own.survivedDamage().contains(damage))
        || (!wrapped.isEmpty() && wrapped.stream().allMatch(part -> part.survives(damage)));
  }

  /** Returns the losses of nodes that the system promises to survive; empty if it does not say. */
  public Optional<Survives> survives() {
    if (target instanceof PromisingTarget stated && stated.survivedLoss().isPresent()) {
      return stated.survivedLoss();
    }
    // The interface's default is an assumption; only the target's own method is a promise.
    if (target instanceof SearchableTarget own
        && !Overrides.inherits(own, SearchableTarget.class, "servesWithMajority")) {
      return Optional.of(own.servesWithMajority() ? Survives.MINORITY : Survives.NOTHING);
    }
    // Roles that each serve with a majority need not do so together.
    if (target instanceof ServicesTarget && nodesOfRoles().size() > 1) {
      return find(PromisingTarget.class).flatMap(PromisingTarget::survivedLoss);
    }
    return roles.isEmpty()
        ? wrapped.stream().findFirst().flatMap(TargetAbilities::survives)
        : Optional.empty();
  }

  /** Returns whether the nodes that serve clients promise to apply the same writes in order. */
  public boolean promisesOneLog() {
    if (target instanceof PromisingTarget stated && stated.oneLog().isPresent()) {
      return stated.oneLog().get();
    }
    return (target instanceof SearchableTarget own && own.replicatesOneLog())
        || (!wrapped.isEmpty() && wrapped.get(wrapped.size() - 1).promisesOneLog());
  }

  public boolean promisesMajority() {
    return survives().equals(Optional.of(Survives.MINORITY));
  }
}
