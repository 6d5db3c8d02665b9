package dev.ordeal.environments.stack;

import dev.ordeal.workload.settings.Nearest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The services of a Compose project.
 *
 * @param services in the order of their names
 */
public record Stack(List<ComposeService> services) {
  /** Only the last word counts, since test-db and test-migrations are not tests. */
  private static final Pattern NAME =
      Pattern.compile(
          "(.*[-_.])?((smoke)?tests?|tester|test[-_]?runner|e2e|smoke|specs?|sut|pytest|cypress|playwright|newman)");

  private static final Pattern JOB =
      Pattern.compile("(.*[-_.])?(migrate|migrations?|migrator|seeder|setup|init|fixtures)|seed");
  private static final Pattern PREPARES = Pattern.compile("migrat|seed|setup|init|fixture");

  private static boolean isNameOfTests(String service) {
    String name = service.toLowerCase(Locale.ROOT);
    return NAME.matcher(name).matches() && !PREPARES.matcher(name).find();
  }

  /** Reads the output of {@code compose config}. It leaves out services without replicas. */
  public static Stack of(JsonNode config) {
    return new Stack(
        ComposeValues.entries(config.path("services")).entrySet().stream()
            .map(each -> new ComposeService(each.getKey(), each.getValue()))
            .filter(service -> service.replicas() > 0)
            .toList());
  }

  public List<String> names() {
    return services.stream().map(ComposeService::name).toList();
  }

  /**
   * Returns a service that the user has named.
   *
   * @param where begins the message if there is none
   */
  public ComposeService service(String name, String where) {
    return services.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(where + ": " + Nearest.unknown("service", name, names())));
  }

  public List<Replica> replicas() {
    return services.stream()
        .flatMap(service ->
            IntStream.rangeClosed(1, service.replicas())
                .mapToObj(number -> new Replica(service, number)))
        .toList();
  }

  /** Returns the services on which others depend with this condition. */
  public List<String> awaited(ComposeService.Condition condition) {
    List<String> named =
        services.stream()
            .flatMap(service -> service.dependencies().stream())
            .filter(dependency -> dependency.condition() == condition)
            .map(ComposeService.Dependency::service)
            .toList();
    return names().stream().filter(named::contains).toList();
  }

  /** Returns the services whose end another one waits for. Other jobs show only when they run. */
  public List<String> jobs() {
    return awaited(ComposeService.Condition.SERVICE_COMPLETED_SUCCESSFULLY);
  }

  /** Returns the services that are named like a migration, and show no sign of being a server. */
  public List<String> likelyJobs() {
    return services.stream()
        .filter(each ->
            JOB.matcher(each.name()).matches()
                && !each.restartPolicy().afterSuccess()
                && each.ports().isEmpty()
                && each.health().test().isEmpty())
        .map(ComposeService::name)
        .toList();
  }

  /** Returns the services that depend on one, directly or not. */
  public Set<String> needing(String service) {
    return reaching(service, ComposeService::dependsOn);
  }

  /** Returns the services that Compose restarts after this one, the nearest first. */
  public Set<String> restartedWith(String service) {
    return reaching(service, ComposeService::restartsWith);
  }

  private Set<String> reaching(String service, BiPredicate<ComposeService, String> link) {
    Set<String> all = new LinkedHashSet<>();
    for (Deque<String> open = new ArrayDeque<>(List.of(service)); !open.isEmpty(); ) {
      String next = open.remove();
      services.stream()
          .filter(other -> link.test(other, next))
          .map(ComposeService::name)
          .filter(all::add)
          .forEach(open::add);
    }
    return all;
  }

  /** Returns the services that another one depends on with {@code required: false}. */
  public List<String> optional() {
    return services.stream()
        .flatMap(each -> each.dependencies().stream())
        .filter(each -> !each.required())
        .map(ComposeService.Dependency::service)
        .toList();
  }

  public boolean hasDependents(String service) {
    return services.stream().anyMatch(other -> other.dependsOn(service));
  }

  /** Returns the services that look as if they only run tests. */
  public List<String> tests() {
    return services.stream()
        .filter(each ->
            isNameOfTests(each.name())
                && !hasDependents(each.name())
                && !each.restartPolicy().afterSuccess()
                && each.ports().isEmpty())
        .map(ComposeService::name)
        .toList();
  }

  /**
   * Returns the services that get another version of an image: those among the candidates whose
   * image has its name, or else all candidates if they have one image.
   *
   * @param imageOf tells their present images apart
   */
  public static List<ComposeService> getting(
      String image, List<ComposeService> candidates, Function<ComposeService, String> imageOf) {
    List<ComposeService> named =
        candidates.stream()
            .filter(each ->
                each.text("image").map(Stack::repository).equals(Optional.of(repository(image))))
            .toList();
    if (named.isEmpty() && candidates.stream().map(imageOf).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "the nodes have different images, and none is a version of %s: name those that get it with --services"
              .formatted(image));
    }
    return named.isEmpty() ? candidates : named;
  }

  /** Returns the name of an image without its tag and digest. */
  public static String repository(String image) {
    return image.replaceFirst("(:[^/@]*)?(@.*)?$", "");
  }

  /**
   * Returns whether another service lives in a namespace of this one, and so is tied to its
   * container.
   */
  public boolean lendsNamespace(String service) {
    return services.stream()
        .anyMatch(other ->
            Stream.of("network_mode", "pid", "ipc")
                .anyMatch(key -> other.text(key).equals(Optional.of("service:" + service))));
  }
}
