package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordeal.workload.Generators;
import dev.ordeal.workload.Workload;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.Workloads;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PortableTests {

  private static Workload workload(String name, String function, long seed) {
    return new Workload(
        name,
        Set.of(function),
        Generators.each(List.of()),
        Generators.each(List.of()),
        Workloads.set().draw(seed).checker());
  }

  private static Workload alone(long seed) {
    return workload("alone", "add", seed);
  }

  private static Workload twin(long seed) {
    return workload("twin", "add", seed);
  }

  private static Workload carried(WorkloadPlan plan) {
    return Portable.of(plan).make(WorkloadPlan.class).draw(5_000_000_000L);
  }

  @Test
  void carries_a_method_reference_and_a_lambda_with_what_it_captures() {
    String function = "read";

    assertThat(carried(PortableTests::alone).name()).isEqualTo("alone");
    assertThat(carried(seed -> workload("lambda", function, seed)).functions())
        .containsExactly("read");
  }

  @Test
  void takes_no_method_reference_for_a_lambda_whose_workload_has_the_same_name() {
    for (WorkloadPlan plan :
        List.<WorkloadPlan>of(PortableTests::twin, seed -> workload("twin", "read", seed))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Portable.of(plan))
          .withMessageContaining("'twin' must be the only");
    }
  }
}
