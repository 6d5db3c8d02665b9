package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Environments;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerMainTests {
  /** Becomes an object of another class, which no other JVM could create, with its settings. */
  public static class Changing implements Target {
    @Override
    public String name() {
      return "changing";
    }

    @Override
    public String description() {
      return "is never launched";
    }

    @Override
    public List<Port> ports() {
      return List.of();
    }

    @Override
    public Launch launch(NodeView view) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Target with(Settings chosen) {
      return new Changing() {
        @Override
        public Settings settings() {
          return chosen;
        }
      };
    }

    @Override
    public Settings settings() {
      return Settings.of(new Setting<>("mode", ValueType.oneOf("a", "b"), "a", "Any mode"));
    }
  }

  @Test
  void a_worker_finds_a_registered_target_by_the_class_that_it_has_with_settings(
      @TempDir Path classes) throws Exception {
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(services.resolve(Target.class.getName()), Changing.class.getName());
    Target chosen = new Changing().with(Map.of("mode", "b"));
    TrialPlan plan = Trial.named("changing").target(chosen).on(Environments.sim()).plan();
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader added = new URLClassLoader(new URL[] {classes.toUri().toURL()}, before)) {
      Thread.currentThread().setContextClassLoader(added);

      assertThat(WorkerMain.read(TrialSimulator.asText(plan)).plan().target())
          .hasSameClassAs(chosen);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }
}
