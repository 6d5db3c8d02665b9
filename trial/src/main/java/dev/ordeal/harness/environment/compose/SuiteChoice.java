package dev.ordeal.harness.environment.compose;

import dev.ordeal.harness.environment.container.ContainerSpec;
import dev.ordeal.harness.environment.container.Volumes;
import dev.ordeal.harness.environment.docker.ComposeFile;
import dev.ordeal.harness.shell.Shell;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.workload.settings.Nearest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the tests in a Compose file, and reads the setting {@code tests}. */
record SuiteChoice(ComposeSystem system, ComposeImages images) {
  static final String HEALTH_CHECKS = "health-checks";

  /** Only the last word counts, since test-db and test-migrations are not tests. */
  private static final Pattern NAME =
      Pattern.compile("(.*[-_.])?((smoke)?tests?|tester|test[-_]?runner|e2e|smoke|specs?|sut)");

  private static final Pattern PREPARES = Pattern.compile("migrat|seed|setup|init|fixture");

  /**
   * Returns the value of the setting for a file without test commands.
   *
   * @throws IllegalArgumentException with one line, if the user must choose
   */
  String guess() {
    List<String> found =
        system.services().stream().filter(this::looksLikeTests).map(ComposeService::name).toList();
    if (found.size() > 1) {
      throw new IllegalArgumentException(
          "the services %s all look like tests: choose one, as in --set tests=%s"
              .formatted(String.join(", ", found), found.get(0)));
    }
    if (found.isEmpty() && healthChecks(system.services().stream()).isEmpty()) {
      throw new IllegalArgumentException(
          "--compose needs --target, or tests to judge by: name their service with --set tests=SERVICE (COMPOSE_PROFILES turns its profile on), or give a command, as in --set 'tests=%s: curl -f localhost'"
              .formatted(system.services().get(0).name()));
    }
    return found.isEmpty() ? HEALTH_CHECKS : found.get(0);
  }

  private boolean looksLikeTests(ComposeService service) {
    String name = service.name().toLowerCase(Locale.ROOT);
    return NAME.matcher(name).matches()
        && !PREPARES.matcher(name).find()
        && !isAwaited(service)
        && !service.restartPolicy().afterSuccess()
        && service.keys().path("ports").isEmpty();
  }

  private boolean isAwaited(ComposeService service) {
    return system.services().stream()
        .flatMap(other -> other.dependencies().stream())
        .anyMatch(each -> each.service().equals(service.name()));
  }

  /**
   * Reads the setting.
   *
   * @param jobs the services that end before a trial begins
   */
  TestSuite read(String value, List<String> jobs) {
    if (value.equals(HEALTH_CHECKS)) {
      List<TestSuite.Command> checks =
          healthChecks(system.services().stream().filter(each -> !jobs.contains(each.name())));
      if (checks.isEmpty()) {
        throw new IllegalArgumentException(
            "tests: no running service has a health check; give SERVICE or 'SERVICE: COMMAND'");
      }
      return new TestSuite(
          checks,
          Optional.empty(),
          "only the health checks of %s judge recovery. That shows little, since a service can be healthy and fail every request: name your tests with --set tests=SERVICE or --set 'tests=SERVICE: COMMAND'"
              .formatted(
                  checks.stream()
                      .map(TestSuite.Command::service)
                      .collect(Collectors.joining(", "))));
    }
    String[] parts = value.split(":", 2);
    String name = parts[0].strip();
    ComposeService service =
        system.services().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "tests: "
                            + Nearest.unknown(
                                "service",
                                name,
                                system.services().stream().map(ComposeService::name).toList())
                            + "; COMPOSE_PROFILES turns a profile on"));
    if (parts.length == 2 ? parts[1].isBlank() : isAwaited(service)) {
      throw new IllegalArgumentException(
          "tests: expected a service that no other depends on, or '%s: COMMAND', found '%s'"
              .formatted(name, value));
    }
    boolean isOwn = parts.length == 1 || looksLikeTests(service);
    List<String> words =
        parts.length == 2 ? List.of("sh", "-c", parts[1].strip()) : spec(service).command();
    return new TestSuite(
        List.of(new TestSuite.Command(name, words)),
        Optional.of(name).filter(any -> isOwn),
        "%s service %s judges recovery. All its runs share one container%s"
            .formatted(
                parts.length == 2 ? "your command in" : "the command of",
                name,
                isOwn ? ", which runs 'sleep' meanwhile" : ""));
  }

  static String onDocker(String files, String value, TestSuite suite) {
    String compose =
        ComposeFile.parse(files).files().stream()
            .map(file -> " -f " + Shell.quoted(file.toString()))
            .collect(Collectors.joining("", "docker compose", ""));
    TestSuite.Command first = suite.commands().get(0);
    String command =
        value.equals(first.service())
            ? value
            : first.service()
                + " "
                + first.words().stream().map(Shell::quoted).collect(Collectors.joining(" "));
    return Secrets.masked(
        suite.ownService().isPresent()
            ? compose + " run --rm " + command
            : compose + " up --wait && " + compose + " exec " + command);
  }

  private List<TestSuite.Command> healthChecks(Stream<ComposeService> services) {
    return services
        .flatMap(
            service ->
                spec(service).healthCheck().stream()
                    .map(check -> new TestSuite.Command(service.name(), check.command())))
        .toList();
  }

  private ContainerSpec spec(ComposeService service) {
    return system.container(new Replica(service, 1), images::of, new Volumes());
  }
}
