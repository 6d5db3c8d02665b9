package dev.ordeal.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SimulatorJvmTests {
  static final class OnMac {
    private OnMac() {}

    public static void main(String[] arguments) {
      System.setProperty("os.name", "Mac OS X");
      System.setProperty(SimulatorJvm.PROPERTY, "nowhere");
      System.out.println(SimulatorJvm.find());
    }
  }

  @Test
  void another_system_is_named_before_any_jdk() throws Exception {
    Process jvm =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                OnMac.class.getName())
            .start();

    assertThat(new String(jvm.getErrorStream().readAllBytes(), UTF_8))
        .contains("simulating Java programs needs Linux, not Mac OS X");
  }
}
