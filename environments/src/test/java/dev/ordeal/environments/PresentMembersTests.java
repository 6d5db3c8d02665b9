package dev.ordeal.environments;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A cluster of three nodes, whose data must not be lost. */
class PresentMembersTests {
  private final PresentMembers present = new PresentMembers(List.of("n1", "n2", "n3"));

  @Test
  void data_is_deleted_if_a_majority_of_its_group_keeps_it() {
    GroupMembers groups = new GroupMembers(List.of(Map.of("p0", Set.of("n1", "n2", "n3"))));
    assertThat(present.wipe(Set.of("n1"), Set.of("n1", "n2", "n3"), groups)).isEmpty();
  }

  /** A group may have only two members, since one has just left. */
  @Test
  void data_is_not_deleted_while_no_node_can_tell_who_has_it() {
    assertThat(present.wipe(Set.of("n1"), Set.of(), new GroupMembers(List.of())))
        .contains("no node is ready, so none tells who has its data");
  }
}
