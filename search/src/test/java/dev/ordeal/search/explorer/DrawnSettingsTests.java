package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.SingleServer;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a search draws for a target that declares variations, and which faults it leaves out. */
class DrawnSettingsTests {
  private static final Setting<Integer> SNAPSHOTS =
      new Setting<>("snapshots", ValueType.whole(1, 1_000), 1_000, "Writes between snapshots");
  private static final Setting<Boolean> LEASE =
      new Setting<>("lease", ValueType.flag(), false, "Whether reads rely on clocks");
  private static final Setting<Boolean> FSYNC =
      new Setting<>("fsync", ValueType.flag(), false, "Whether writes are forced");

  private record Store(Settings settings) implements SearchableTarget {
    @Override
    public List<Variation<?>> variations() {
      return List.of(
          new Variation<>(SNAPSHOTS, List.of(2, 10)), new Variation<>(LEASE, List.of(true)));
    }

    @Override
    public Optional<String> unpromised(Fault fault) {
      boolean weak =
          (fault.family().equals("power") && !settings.get(FSYNC))
              || (fault.family().equals("clock") && settings.get(LEASE));
      return weak ? Optional.of("a known weakness") : Optional.empty();
    }

    @Override
    public Target with(Settings chosen) {
      return new Store(chosen);
    }

    @Override
    public String name() {
      return "store";
    }

    @Override
    public String description() {
      return "a store that is only planned for";
    }

    @Override
    public List<Port> ports() {
      return new SingleServer().ports();
    }

    @Override
    public Launch launch(NodeView view) {
      throw new UnsupportedOperationException();
    }
  }

  static ExplorationSpace space(String nemesis) {
    Target store = new Store(Settings.of(SNAPSHOTS, LEASE, FSYNC));
    return ExplorationSpace.of(store, new RegisterWorkload(), Faults.BUILT_IN, nemesis);
  }

  private static <T> List<T> drawn(ExplorationSpace space, Setting<T> setting) {
    SplittableRandom random = new SplittableRandom(1);
    return Stream.generate(() -> space.drawn(space.target(), random).settings().get(setting))
        .limit(400)
        .toList();
  }

  @Test
  void every_value_is_drawn_and_the_default_in_most_trials() {
    List<Integer> drawn = drawn(space("all"), SNAPSHOTS);

    assertThat(drawn).containsOnly(2, 10, 1_000);
    assertThat(drawn).filteredOn(each -> each == 1_000).hasSizeBetween(200, 300);
  }

  @Test
  void the_extreme_values_often_come_together() {
    List<Integer> snapshots = drawn(space("kill"), SNAPSHOTS);
    List<Boolean> leases = drawn(space("kill"), LEASE);

    // Independent draws would bring them together in about 25 of the 400 trials.
    assertThat(IntStream.range(0, 400).filter(i -> snapshots.get(i) == 2 && leases.get(i)))
        .hasSizeBetween(60, 120);
  }

  @Test
  void a_value_that_the_user_set_stays_even_if_it_is_the_default() {
    ExplorationSpace standard = space("all").set("snapshots", "1000");

    assertThat(drawn(space("all").set("snapshots", "7"), SNAPSHOTS)).containsOnly(7);
    assertThat(drawn(standard, SNAPSHOTS)).containsOnly(1_000);
    assertThat(standard.replayCommand()).contains("--set snapshots=1000");
  }

  @Test
  void a_fault_that_is_not_promised_is_injected_only_if_it_is_named() {
    assertThat(space("all").faults()).contains("kill", "clock").doesNotContain("power");
    assertThat(space("all").set("fsync", "true").faults()).contains("power");
    assertThat(space("kill,power").faults()).containsExactly("kill", "power");
  }

  @Test
  void no_value_is_drawn_that_takes_back_a_promise_for_one_of_the_faults() {
    assertThat(drawn(space("kill,clock:drift"), LEASE)).containsOnly(false);
    assertThat(drawn(space("kill,power"), LEASE)).containsOnly(false, true);
  }

  @Test
  void shrinking_can_take_back_each_drawn_setting_and_no_other() {
    Target all = space("all").target().with(Map.of("snapshots", 2, "lease", true, "fsync", true));

    assertThat(all.simpler())
        .extracting(each -> each.settings().changes())
        .containsExactly(
            Map.of("lease", true, "fsync", true), Map.of("snapshots", 2, "fsync", true));
    assertThat(space("all").target().simpler()).isEmpty();
  }

  private record WithRole(String name, String description, List<Role> roles)
      implements RoleTarget {}

  @Test
  void a_role_gets_no_fault_that_it_does_not_promise_to_survive() {
    Target system = new WithRole("shop", "", List.of(new Role("store", 3, space("all").target())));

    assertThat(ExplorationSpace.of(system, new RegisterWorkload(), Faults.BUILT_IN, "all").faults())
        .contains("kill")
        .doesNotContain("power");
  }

  @Test
  void timed_trials_draw_the_settings_of_the_target_and_the_world_too() {
    ExplorationSpace space = space("all");

    assertThat(IntStream.range(0, 40).boxed())
        .flatMap(seed -> space.drawnSettings(SeedPath.of(seed).plan(space)))
        .contains("snapshots=2", "disk=ext4", "shortReads=true");
  }
}
