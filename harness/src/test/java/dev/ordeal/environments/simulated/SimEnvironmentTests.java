package dev.ordeal.environments.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.simulated.jvm.InterleavingKind;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The settings of the simulation, some for models of nodes and some for Java programs. */
class SimEnvironmentTests {
  private final Target model = new PaxosTarget();
  private final Target program = new PaxosTarget().with(Map.of("simulate", "program"));

  @Test
  void an_interleaving_is_for_java_programs_only() {
    Environment priorities = new SimEnvironment(InterleavingKind.PRIORITIES);

    assertThat(priorities.settings()).isEqualTo(Map.of("interleaving", "priorities"));
    assertThat(new SimEnvironment().with(priorities.settings()).settings())
        .isEqualTo(priorities.settings());
    assertThat(priorities.refusal(program)).isEmpty();
    assertThat(priorities.refusal(model)).get().asString().contains("no interleaving");
  }

  @Test
  void drawn_worlds_vary_in_all_settings_and_each_setting_can_be_stored_and_taken_back() {
    Set<String> names = new TreeSet<>();
    for (int seed = 0; seed < 100; seed++) {
      SimEnvironment drawn = SimEnvironment.drawnForPrograms(new SplittableRandom(seed));
      Map<String, Object> settings = drawn.settings();
      names.addAll(settings.keySet());

      assertThat(new SimEnvironment().with(settings).settings()).isEqualTo(settings);
      assertThat(drawn.refusal(program)).isEmpty();
      assertThat(drawn.refusal(model)).isPresent();
      List<Set<String>> left =
          drawn.quieter(program).stream().map(each -> each.settings().keySet()).toList();
      assertThat(left.get(0)).isEmpty();
      for (String name : settings.keySet()) {
        assertThat(left)
            .anyMatch(each -> each.size() == settings.size() - 1 && !each.contains(name));
      }
    }
    assertThat(names)
        .containsExactly(
            "asserts",
            "backOff",
            "disk",
            "interleaving",
            "shortReads",
            "shortcuts",
            "steps",
            "window");
    assertThat(new SimEnvironment().quieter(program)).isEmpty();
  }

  @Test
  void a_failure_with_lost_renames_is_also_tried_on_both_other_disks() {
    SimEnvironment posix = (SimEnvironment) new SimEnvironment().with(Map.of("disk", "posix"));

    assertThat(posix.quieter(program))
        .map(each -> each.settings())
        .containsExactly(Map.of(), Map.of("disk", "ext4"));
  }

  @Test
  void wrong_settings_for_programs_are_refused() {
    Map.of(
            Map.<String, Object>of("disk", "xfs"),
            "unknown disk 'xfs'; available: forced, ext4, posix",
            Map.<String, Object>of("window", 1),
            "the setting 'window' must be a whole number from 4096 to 1073741824, not 1",
            Map.<String, Object>of("steps", "many"),
            "the setting 'steps' must be a whole number of at least 1, not many",
            Map.<String, Object>of("asserts", 1),
            "the setting 'asserts' must be true or false, not 1")
        .forEach((settings, message) ->
            assertThatThrownBy(() -> new SimEnvironment().with(settings)).hasMessage(message));
  }

  @Test
  void conditions_are_for_models_only() {
    Environment rough = new SimEnvironment(Conditions.ROUGH);

    assertThat(rough.refusal(model)).isEmpty();
    assertThat(rough.refusal(program)).get().asString().contains("has no conditions");
  }

  @Test
  void an_unknown_interleaving_is_refused() {
    assertThatThrownBy(() -> new SimEnvironment().with(Map.of("interleaving", "fair")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("unknown interleaving 'fair'; available: random, priorities");
  }
}
