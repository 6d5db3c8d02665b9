package dev.ordeal.harness.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.settings.Settings;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistryTests {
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
      return new Changing() {};
    }
  }

  @Test
  void a_worker_finds_a_registered_target_by_the_class_that_it_has_with_settings(
      @TempDir Path classes) throws Exception {
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(services.resolve(Target.class.getName()), Changing.class.getName());
    String chosen = new Changing().with(Settings.NONE).getClass().getName();
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader added = new URLClassLoader(new URL[] {classes.toUri().toURL()}, before)) {
      Thread.currentThread().setContextClassLoader(added);

      assertThat(Registry.including(chosen).target("changing")).isExactlyInstanceOf(Changing.class);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }
}
