package dev.ordeal.target.raft;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.MaintainedTarget;
import dev.ordeal.harness.target.MembershipTarget;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.nemesis.Fault;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * A {@link TextMapTarget} with Raft's promises, whose nodes also take snapshots, transfer
 * leadership and change members on request.
 */
public interface ManagedRaftTarget
    extends TextMapTarget, SearchableTarget, MaintainedTarget, MembershipTarget, UpgradableTarget {

  @Override
  default Set<String> functions() {
    return Set.of("read", "write", "cas", "delete", "read-local");
  }

  @Override
  default boolean servesWithMajority() {
    return true;
  }

  @Override
  default boolean replicatesOneLog() {
    return true;
  }

  @Override
  default Optional<String> unpromised(Fault fault) {
    return fault.family().equals("clock") && "lease".equals(settings().toJson().get("reads"))
        ? Optional.of("a lease relies on the clocks")
        : Optional.empty();
  }

  @Override
  default List<Task> maintenance() {
    return List.of(AdminClient.SNAPSHOT, AdminClient.TRANSFER_LEADERSHIP);
  }

  @Override
  default CompletionStage<Boolean> changeMembers(
      ClientView view, long number, List<String> members) {
    return AdminClient.changeMembers(view, number, members);
  }

  @Override
  default boolean overlapsRemovals() {
    return true;
  }
}
