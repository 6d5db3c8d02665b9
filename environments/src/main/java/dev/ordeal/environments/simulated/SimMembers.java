package dev.ordeal.environments.simulated;

import dev.ordeal.environments.GroupMembers;
import dev.ordeal.environments.PresentMembers;
import dev.ordeal.environments.simulated.machine.MachineObserver;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Status;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Changes the members of a simulated cluster, and observes which nodes have its data. */
final class SimMembers {
  private static final long ASK_AGAIN_NANOS = 1_000_000_000L;
  private static final int QUESTIONS_MAX = 10;
  private static final long MOVED_NANOS_MAX = 20_000_000_000L;

  private final MachineObserver<SimMachine> observer;
  private final PresentMembers present;
  private long changes;

  SimMembers(MachineObserver<SimMachine> observer) {
    this.observer = observer;
    this.present = new PresentMembers(observer.all().stream().map(SimMachine::name).toList());
  }

  CompletionStage<Evidence> leave(Set<String> nodes) {
    return present
        .leave(nodes, ready())
        .map(each -> refused(nodes, each))
        .orElseGet(() -> change(nodes, false));
  }

  CompletionStage<Evidence> join(Set<String> nodes) {
    present.join(nodes);
    return change(nodes, true);
  }

  /** Deletes the data of nodes, unless the cluster could not recover from that. */
  CompletionStage<Evidence> wipe(
      Set<String> nodes, Function<Set<String>, CompletionStage<Evidence>> wipe) {
    return present
        .wipe(nodes, ready(), reported())
        .map(each -> refused(nodes, each))
        .orElseGet(() -> wipe.apply(nodes));
  }

  private static CompletionStage<Evidence> refused(Set<String> nodes, String reason) {
    return CompletableFuture.completedFuture(Evidence.same(nodes, Status.REFUSED, reason));
  }

  private Set<String> ready() {
    return observer.all().stream()
        .filter(SimMachine::isReady)
        .map(SimMachine::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private CompletionStage<Evidence> change(Set<String> nodes, boolean asMembers) {
    List<String> members = present.names();
    CompletableFuture<Evidence> seen = new CompletableFuture<>();
    AtomicBoolean agreed = new AtomicBoolean();
    changes++;
    ask(
        changes,
        members,
        agreed,
        QUESTIONS_MAX,
        () -> {
          if (agreed.get()) {
            observer
                .once(
                    () -> reported().show(nodes, asMembers),
                    MOVED_NANOS_MAX,
                    nodes,
                    each -> reported().effect(each.name(), asMembers))
                .thenAccept(seen::complete);
          } else {
            seen.complete(
                Evidence.same(nodes, Status.REFUSED, "the cluster did not agree to new members"));
          }
        });
    return seen;
  }

  /** Asks every node that runs, since some may know no leader, until the cluster has agreed. */
  private void ask(
      long number, List<String> members, AtomicBoolean agreed, int questions, Runnable then) {
    if (agreed.get() || questions == 0) {
      then.run();
      return;
    }
    observer.all().stream()
        .filter(SimMachine::runs)
        .forEach(each ->
            each.process()
                .changeMembers(number, members, done -> agreed.set(agreed.get() || done)));
    observer.await(
        agreed::get, ASK_AGAIN_NANOS, () -> ask(number, members, agreed, questions - 1, then));
  }

  private GroupMembers reported() {
    return new GroupMembers(
        observer.all().stream()
            .filter(SimMachine::runs)
            .map(each -> each.process().members())
            .toList());
  }
}
