package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Environments;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.nightly.NightFile;
import dev.ordeal.harness.nightly.Nightly;
import dev.ordeal.harness.nightly.Shard;
import dev.ordeal.runner.registry.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WrongChoicesTests {
  @TempDir Path store;

  private Trial trial(String target) {
    return Trial.named("t")
        .target(Registry.load().target(target))
        .on(Environments.sim())
        .store(store);
  }

  @Test
  void a_target_with_one_workload_uses_it() {
    assertThat(trial("kafka").plan().workload().name()).isEqualTo("set");
    assertThat(trial("etcd").plan().workload().name()).isEqualTo("register");
  }

  @Test
  void so_does_a_nightly_file_that_names_no_workload() throws IOException {
    Path night =
        Files.writeString(
            store.resolve("n.yml"),
            "{budget: 1m, matrix: [{targets: [kafka, paxos], environments: [sim]}]}");
    Nightly.Options options = new Nightly.Options(store, null, 1, Shard.WHOLE, null, "");

    assertThat(Nightly.plan(NightFile.read(night), Registry.load(), options).trials())
        .extracting(each -> each.words().split(" ", -1)[1])
        .containsExactlyInAnyOrder("set", "register");
  }

  @Test
  void a_refused_workload_is_answered_with_those_that_fit() {
    assertThat(Trial.refusal(trial("redis").plan()).orElseThrow())
        .contains("; its workloads: set, lock");
  }

  @Test
  void what_no_machine_can_run_is_refused_and_no_failure_of_the_harness() {
    assertThatThrownBy(() -> trial("galera").on(Environments.local()).run())
        .isInstanceOfSatisfying(
            TrialException.class,
            refusal -> assertThat(refusal.kind()).isEqualTo(TrialException.Kind.REFUSED));
  }
}
