package dev.ordeal.junit.world;

import dev.ordeal.harness.target.Role;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.TestStage;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.workload.Completion;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.util.List;
import java.util.SplittableRandom;

/** Gives the roles of one run the settings that it draws or was given. */
final class RoleSettings {
  /** The form of one, such as {@code kafka.roll=100}. */
  static final String FORM = "[a-z0-9-]+\\.[^=]+=.*";

  private final TestTarget test;
  private final SplittableRandom random;
  private final TestStage stage;

  RoleSettings(TestTarget test, TestStage stage) {
    this.test = test;
    this.stage = stage;
    this.random = new SplittableRandom(~test.draw().seed());
  }

  /**
   * Returns the role to start, and records what was changed. A value that the test has set stays.
   */
  Role applied(Role role) {
    Faults known = TestFault.READER.faults();
    // A replay draws too, so that it initializes the same classes of the target.
    Settings drawn =
        ExplorationSpace.drawn(
                role.target(), random, known, known.known().stream().map(Fault::family).toList())
            .settings();
    Settings usual = role.target().settings();
    Settings chosen = test.draw().kind() == TestDraw.Kind.FAULTS_AND_SETTINGS ? drawn : given(role);
    List<String> changes =
        usual.declared().stream()
            .filter(each -> !usual.get(each).equals(chosen.get(each)))
            .map(each -> role.name() + "." + each.name() + "=" + text(each, chosen))
            .toList();
    if (changes.isEmpty()) {
      return role;
    }
    stage.record(new Operation(TestOutcome.SET, role.name(), null), Completion.ok(changes));
    return new Role(role.name(), role.nodes(), role.target().with(chosen));
  }

  private Settings given(Role role) {
    Settings settings = role.target().settings();
    for (String each : test.varied()) {
      if (each.startsWith(role.name() + ".")) {
        String[] pair = each.substring(role.name().length() + 1).split("=", 2);
        if (settings.find(pair[0]).filter(settings::isGiven).isEmpty()) {
          settings = settings.parse(pair[0], pair[1]);
        }
      }
    }
    return settings;
  }

  private static <T> String text(Setting<T> setting, Settings settings) {
    return setting.type().text().apply(settings.get(setting));
  }
}
