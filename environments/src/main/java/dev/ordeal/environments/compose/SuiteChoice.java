package dev.ordeal.environments.compose;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.compose.ComposeFiles;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.StackSettings;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.workload.settings.Settings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the tests in a Compose file, and reads the setting {@code tests}. */
record SuiteChoice(
    ComposeFiles file, Stack stack, Function<String, ImageConfig> images, HostAccess host) {
  static final String HEALTH_CHECKS = "health-checks";

  /** In place of tests, the command {@code write} must succeed. */
  private static final String WRITES = "accepted-writes";

  /**
   * Returns the value of the setting for a file without test commands.
   *
   * @throws IllegalArgumentException with one line, if the user must choose
   */
  String guess(Settings given) {
    List<String> active = stack.tests();
    List<String> found = active.isEmpty() ? ofAllProfiles(file).tests() : active;
    if (found.size() > 1) {
      throw new IllegalArgumentException(
          "the services %s all look like tests: choose one, as in --set tests=%s"
              .formatted(String.join(", ", found), found.get(0)));
    }
    if (found.isEmpty() && StackSettings.given(given, StackSettings.WRITE).isPresent()) {
      return WRITES;
    }
    if (found.isEmpty() && healthChecks(stack.services().stream()).isEmpty()) {
      throw new NoTestsException(
          stack.services().stream()
              .filter(each -> !stack.hasDependents(each.name()))
              .findFirst()
              .orElse(stack.services().get(0))
              .name());
    }
    return found.isEmpty() ? HEALTH_CHECKS : found.get(0);
  }

  /** Returns the files, with the service of the setting turned on if its profile is off. */
  static String filesFor(String value, String files, Stack stack) {
    String name = value.split(":", 2)[0].strip();
    return List.of(HEALTH_CHECKS, WRITES, HostAccess.ON_HOST).contains(value)
            || stack.names().contains(name)
        ? files
        : ComposeFiles.parse(files).with(name).toString();
  }

  private static Stack ofAllProfiles(ComposeFiles file) {
    try {
      return new Stack(
          file.ofAllProfiles().entrySet().stream()
              .map(each -> new ComposeService(each.getKey(), each.getValue()))
              .toList());
    } catch (EnvironmentException e) {
      throw new IllegalArgumentException(
          "cannot look for tests in all profiles, so name them with --set tests=SERVICE or tests=%s: %s"
              .formatted(HEALTH_CHECKS, e.getMessage()),
          e);
    }
  }

  /**
   * Reads the setting.
   *
   * @param jobs the services that end before a trial begins
   */
  private TestSuite read(String value, List<String> jobs) {
    if (value.equals(HostAccess.ON_HOST)) {
      return new TestSuite(
          List.of(new TestSuite.OnHost(host.tests())),
          Optional.empty(),
          false,
          "your command on this machine judges recovery. The file's ports are published on loopback only");
    }
    if (value.equals(HEALTH_CHECKS)) {
      List<TestSuite.InService> checks =
          healthChecks(stack.services().stream().filter(each -> !jobs.contains(each.name())));
      if (checks.isEmpty()) {
        throw new IllegalArgumentException(
            "tests: no running service has a health check or a published port; give SERVICE or 'SERVICE: COMMAND'");
      }
      return new TestSuite(
          List.copyOf(checks),
          Optional.empty(),
          true,
          "only the health checks and published ports of %s judge recovery. That shows little, since a service can be healthy and fail every request: name your tests with --set tests=SERVICE or --set 'tests=SERVICE: COMMAND', or end the command with '-- COMMAND' to run them on this machine against Docker"
              .formatted(
                  checks.stream()
                      .map(TestSuite.InService::service)
                      .distinct()
                      .collect(Collectors.joining(", "))));
    }
    String[] parts = value.split(":", 2);
    String name = parts[0].strip();
    ComposeService service = stack.service(name, "tests");
    if (parts.length == 2 ? parts[1].isBlank() : stack.hasDependents(name)) {
      throw new IllegalArgumentException(
          "tests: expected a service that no other depends on, or '%s: COMMAND', found '%s'"
              .formatted(name, value));
    }
    boolean isOwn = parts.length == 1 || stack.tests().contains(name);
    List<String> words =
        parts.length == 2
            ? List.of("sh", "-c", parts[1].strip())
            : images.apply(name).commandLine(service.entryPoint(), service.command());
    return new TestSuite(
        List.of(new TestSuite.Command(name, words)),
        Optional.of(name).filter(any -> isOwn),
        false,
        "%s service %s judges recovery. All its runs share one container"
            .formatted(parts.length == 2 ? "your command in" : "the command of", name));
  }

  /** Reads all settings that say how the stack is judged. */
  TestSuite read(Settings given, List<String> jobs) {
    String value = given.get(ComposeSettings.TESTS);
    Optional<TestSuite> tests =
        value.equals(WRITES) ? Optional.empty() : Optional.of(read(value, jobs));
    List<String> stopped =
        Stream.concat(
                jobs.stream(),
                stack.tests().stream()
                    .filter(name -> tests.filter(suite -> suite.runsIn(name)).isEmpty()))
            .toList();
    return StackSettings.withCommands(
        tests,
        given,
        host,
        (name, setting) -> !stopped.contains(stack.service(name, setting).name()));
  }

  private List<TestSuite.InService> healthChecks(Stream<ComposeService> services) {
    return services
        .<TestSuite.InService>flatMap(service ->
            Stream.concat(
                Stream.of(service.publishedPorts())
                    .filter(ports -> !ports.isEmpty())
                    .map(ports -> new TestSuite.OpenPort(service.name(), ports)),
                service.health().appliedTo(images.apply(service.name())).stream()
                    .map(check -> new TestSuite.Command(service.name(), check.command()))))
        .toList();
  }
}
