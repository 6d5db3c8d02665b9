package dev.ordeal.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.ordeal.simulator.DiskCase.Certainty;
import dev.ordeal.testing.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same programs on simulated disks and on a real ext4. */
class DiskConformanceTests {
  @TestFactory
  Stream<DynamicTest> a_simulated_disk_does_what_linux_did() throws Exception {
    List<String> lines = SimulatorTester.run(SimulatedDisks.class, List.of());
    return Stream.of(DiskCase.values())
        .map(each -> dynamicTest(each.name(), () -> check(each, lines)));
  }

  private static void check(DiskCase each, List<String> lines) {
    assertThat(after(each + " ext4 ", lines)).contains(each.onLinux);
    if (each.certainty != Certainty.SOMETIMES) {
      assertThat(after(each + " ext4 ", lines)).containsOnly(each.onLinux);
    }
    if (each.certainty == Certainty.ALWAYS) {
      assertThat(after(each + " forced ", lines)).containsOnly(each.onLinux);
    }
  }

  @Test
  @Tag("linux")
  void a_real_ext4_does_so_too(@TempDir Path folder) throws Exception {
    Needs.loopDevices();

    Process process =
        new ProcessBuilder(
                "unshare",
                "--mount",
                SimulatorTester.jvm().java().toString(),
                "-cp",
                System.getProperty("java.class.path"),
                RealExt4.class.getName(),
                folder.toString())
            .redirectErrorStream(true)
            .start();
    List<String> lines = process.inputReader(UTF_8).lines().toList();

    assertThat(process.waitFor()).as("%s", lines).isZero();

    for (DiskCase each : DiskCase.values()) {
      assertThat(after(each + " ", lines))
          .as("%s in %s", each, lines)
          .containsExactly(each.onLinux);
    }
  }

  private static List<String> after(String prefix, List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .distinct()
        .toList();
  }
}
