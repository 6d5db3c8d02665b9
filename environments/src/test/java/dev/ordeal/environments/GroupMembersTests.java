package dev.ordeal.environments;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupMembersTests {

  private final GroupMembers members =
      new GroupMembers(
          List.of(
              Map.of("p0", Set.of("n1", "n2", "n3"), "p1", Set.of()),
              Map.of("p0", Set.of(), "p1", Set.of("n3", "n4"))));

  @Test
  void a_group_is_lost_without_a_majority_of_its_members() {
    assertThat(members.lossWithOnly(Set.of("n1", "n3", "n4"))).isEmpty();
    assertThat(members.lossWithOnly(Set.of("n3", "n4")))
        .contains("no majority of p0 would have its data");
    assertThat(members.lossWithOnly(Set.of("n1", "n2", "n3")))
        .as("one of two is no majority")
        .contains("no majority of p1 would have its data");
  }

  @Test
  void a_group_whose_members_are_unknown_may_be_lost() {
    assertThat(new GroupMembers(List.of(Map.of("p0", Set.of()))).lossWithOnly(Set.of("n1")))
        .contains("no majority of p0 would have its data");
  }

  @Test
  void nothing_is_known_to_be_lost_in_a_system_that_tells_no_members() {
    assertThat(new GroupMembers(List.of(Map.of())).lossWithOnly(Set.of())).isEmpty();
  }
}
