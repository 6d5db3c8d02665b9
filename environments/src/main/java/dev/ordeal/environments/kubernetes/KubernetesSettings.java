package dev.ordeal.environments.kubernetes;

import static dev.ordeal.harness.target.StackSettings.text;

import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.StackSettings;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.workload.settings.Nearest;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The settings of a {@link KubernetesTarget}, which its scenarios keep, and the tests that they
 * name.
 */
final class KubernetesSettings {
  static final Setting<String> FILES =
      text("kubernetes", "PATH", "Manifests, kustomizations or charts");
  static final Setting<String> VALUES = text("values", "FILES", "Values of a chart");
  static final Setting<String> PORTS =
      text("port", "LOCAL:SERVICE:PORT", "Ports of this machine that lead to Services");
  static final Setting<String> SERVICES =
      text("services", "NAMES", "Deployments and StatefulSets that get faults");
  static final Setting<String> TESTS =
      text("tests", "TESTS", "Tests that judge recovery: JOB, or 'WORKLOAD: COMMAND'");
  static final Setting<String> RELAY_IMAGE =
      text("relay-image", "IMAGE", "Image with Perl for the relay's pod");

  static final Settings NONE =
      Settings.of(
          FILES,
          VALUES,
          PORTS,
          SERVICES,
          TESTS,
          RELAY_IMAGE,
          UpgradableTarget.UPGRADE_TO,
          StackSettings.SETUP,
          StackSettings.WRITE,
          StackSettings.LIST,
          StackSettings.READ);

  private KubernetesSettings() {}

  /** Reads the tests. Without a word about them, they are the test hooks of a chart. */
  static TestSuite suite(
      Settings settings, HostAccess host, List<Manifest> all, List<String> workloads) {
    BiPredicate<String, String> isWorkload =
        (name, setting) -> {
          requireWorkload(setting, name, workloads);
          return true;
        };
    return StackSettings.withCommands(
        Optional.of(tests(settings.get(TESTS), host, all, isWorkload)), settings, host, isWorkload);
  }

  static void requireWorkload(String setting, String name, List<String> workloads) {
    if (!workloads.contains(name)) {
      throw new IllegalArgumentException(
          setting + ": " + Nearest.unknown("Deployment or StatefulSet", name, workloads));
    }
  }

  private static TestSuite tests(
      String value, HostAccess host, List<Manifest> all, BiPredicate<String, String> isWorkload) {
    if (value.equals(HostAccess.ON_HOST)) {
      return suite(List.of(new TestSuite.OnHost(host.tests())), "your command on this machine");
    }
    if (HostAccess.isInService(value)) {
      return suite(
          List.of(StackSettings.command(TESTS, value, host, isWorkload)), "your command in a pod");
    }
    List<Manifest> runnable =
        all.stream().filter(each -> each.is("Job", "CronJob", "Pod")).toList();
    List<Manifest> chosen =
        runnable.stream()
            .filter(each ->
                value.isEmpty() ? each.phase() == Manifest.Phase.TEST : each.name().equals(value))
            .toList();
    if (chosen.isEmpty()) {
      throw new IllegalArgumentException(
          value.isEmpty()
              ? "there are no tests: end the command with '-- COMMAND', or name a Job with --set tests=JOB"
              : "tests: "
                  + Nearest.unknown("Job", value, runnable.stream().map(Manifest::name).toList()));
    }
    return suite(
        chosen.stream()
            .<TestSuite.Check>map(each -> new TestSuite.Command(each.name(), List.of()))
            .toList(),
        "a new pod of " + String.join(" and ", chosen.stream().map(Manifest::id).toList()));
  }

  private static TestSuite suite(List<TestSuite.Check> checks, String judge) {
    return new TestSuite(
        checks, Optional.empty(), false, judge + " judges recovery. Each copy is a new namespace");
  }
}
