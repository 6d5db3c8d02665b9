package dev.ordeal.harness.environment.compose;

import dev.ordeal.harness.environment.EnvironmentException;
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
public record SuiteChoice(ComposeFile file, ComposeSystem system, ComposeImages images) {
  static final String HEALTH_CHECKS = "health-checks";

  /** Only the last word counts, since test-db and test-migrations are not tests. */
  private static final Pattern NAME =
      Pattern.compile(
          "(.*[-_.])?((smoke)?tests?|tester|test[-_]?runner|e2e|smoke|specs?|sut|pytest|cypress|playwright|newman)");

  private static final Pattern PREPARES = Pattern.compile("migrat|seed|setup|init|fixture");

  public static boolean isNameOfTests(String service) {
    String name = service.toLowerCase(Locale.ROOT);
    return NAME.matcher(name).matches() && !PREPARES.matcher(name).find();
  }

  /**
   * Returns the value of the setting for a file without test commands.
   *
   * @throws IllegalArgumentException with one line, if the user must choose
   */
  String guess() {
    List<String> active = likeTests(system.services());
    List<String> found = active.isEmpty() ? likeTests(ofAllProfiles(file)) : active;
    if (found.size() > 1) {
      throw new IllegalArgumentException(
          "the services %s all look like tests: choose one, as in --set tests=%s"
              .formatted(String.join(", ", found), found.get(0)));
    }
    if (found.isEmpty() && healthChecks(system.services().stream()).isEmpty()) {
      throw new NoTestsException(
          system.services().stream()
              .filter(each -> !isAwaited(each, system.services()))
              .findFirst()
              .orElse(system.services().get(0))
              .name());
    }
    return found.isEmpty() ? HEALTH_CHECKS : found.get(0);
  }

  /** Returns the files, with the service of the setting turned on if its profile is off. */
  static String filesFor(String value, ComposeSnapshot snapshot) {
    String name = value.split(":", 2)[0].strip();
    return value.equals(HEALTH_CHECKS) || snapshot.digests().containsKey(name)
        ? snapshot.files()
        : ComposeFile.parse(snapshot.files()).with(name).toString();
  }

  private static List<ComposeService> ofAllProfiles(ComposeFile file) {
    try {
      return file.ofAllProfiles().entrySet().stream()
          .map(each -> new ComposeService(each.getKey(), each.getValue()))
          .toList();
    } catch (EnvironmentException e) {
      throw new IllegalArgumentException(
          "cannot look for tests in all profiles, so name them with --set tests=SERVICE or tests=%s: %s"
              .formatted(HEALTH_CHECKS, e.getMessage()),
          e);
    }
  }

  private static List<String> likeTests(List<ComposeService> all) {
    return all.stream()
        .filter(each -> looksLikeTests(each, all))
        .map(ComposeService::name)
        .toList();
  }

  private static boolean looksLikeTests(ComposeService service, List<ComposeService> all) {
    return isNameOfTests(service.name())
        && !isAwaited(service, all)
        && !service.restartPolicy().afterSuccess()
        && service.keys().path("ports").isEmpty();
  }

  private static boolean isAwaited(ComposeService service, List<ComposeService> all) {
    return all.stream()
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
      List<TestSuite.Check> checks =
          healthChecks(system.services().stream().filter(each -> !jobs.contains(each.name())));
      if (checks.isEmpty()) {
        throw new IllegalArgumentException(
            "tests: no running service has a health check or a published port; give SERVICE or 'SERVICE: COMMAND'");
      }
      return new TestSuite(
          checks,
          Optional.empty(),
          true,
          "only the health checks and published ports of %s judge recovery. That shows little, since a service can be healthy and fail every request: name your tests with --set tests=SERVICE or --set 'tests=SERVICE: COMMAND'"
              .formatted(
                  checks.stream()
                      .map(TestSuite.Check::service)
                      .distinct()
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
                                system.services().stream().map(ComposeService::name).toList())));
    if (parts.length == 2 ? parts[1].isBlank() : isAwaited(service, system.services())) {
      throw new IllegalArgumentException(
          "tests: expected a service that no other depends on, or '%s: COMMAND', found '%s'"
              .formatted(name, value));
    }
    boolean isOwn = parts.length == 1 || looksLikeTests(service, system.services());
    List<String> words =
        parts.length == 2 ? List.of("sh", "-c", parts[1].strip()) : spec(service).command();
    return new TestSuite(
        List.of(new TestSuite.Command(name, words)),
        Optional.of(name).filter(any -> isOwn),
        false,
        "%s service %s judges recovery. All its runs share one container%s"
            .formatted(
                parts.length == 2 ? "your command in" : "the command of",
                name,
                isOwn ? ", which runs 'sleep' meanwhile" : ""));
  }

  String onDocker(String value, TestSuite suite) {
    String compose =
        file.files().stream()
            .map(file -> " -f " + Shell.quoted(file.toString()))
            .collect(Collectors.joining("", "docker compose", ""));
    if (suite.isOfHealth() || !(suite.checks().get(0) instanceof TestSuite.Command first)) {
      return compose + " up --wait";
    }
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

  private List<TestSuite.Check> healthChecks(Stream<ComposeService> services) {
    return services
        .<TestSuite.Check>flatMap(
            service ->
                Stream.concat(
                    Stream.of(service.publishedPorts())
                        .filter(ports -> !ports.isEmpty())
                        .map(ports -> new TestSuite.OpenPort(service.name(), ports)),
                    spec(service).healthCheck().stream()
                        .map(check -> new TestSuite.Command(service.name(), check.command()))))
        .toList();
  }

  private ContainerSpec spec(ComposeService service) {
    return system.container(new Replica(service, 1), images::of, new Volumes());
  }
}
