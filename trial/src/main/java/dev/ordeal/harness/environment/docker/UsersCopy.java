package dev.ordeal.harness.environment.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Container;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.stack.ComposeService;
import dev.ordeal.harness.stack.PortMapping;
import dev.ordeal.harness.stack.Stack;
import dev.ordeal.harness.target.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Looks for the user's own copy of a stack, which tests on the host would reach in place of the
 * trial's.
 */
final class UsersCopy {
  private final List<Container> containers;

  UsersCopy(DockerClient client) {
    containers = client.listContainersCmd().withShowAll(true).exec();
  }

  /** Refuses if a container's name or the project's name leads to something that runs already. */
  void refuseIfRunning(Stack stack, ComposeFile file) throws EnvironmentException {
    List<String> names =
        stack.services().stream().flatMap(each -> each.text("container_name").stream()).toList();
    String project = file.usersProject();
    for (Container each : containers) {
      String its = each.getLabels().getOrDefault(ComposeProject.PROJECT, "");
      boolean isOfProject =
          !its.isEmpty()
              && !OwnProject.isName(its)
              && (its.equals(project)
                  || file.folder()
                      .toString()
                      .equals(each.getLabels().get(ComposeProject.PROJECT + ".working_dir")));
      if (!List.of("exited", "created", "dead").contains(each.getState())
          && (isOfProject || names.contains(DockerCleanup.name(each)))) {
        throw refusal("your container %s is running".formatted(DockerCleanup.name(each)));
      }
    }
  }

  static void refuseUsedPorts(Stack stack) throws EnvironmentException {
    for (ComposeService service : stack.services()) {
      for (int port :
          service.ports().stream()
              .filter(PortMapping::isTcp)
              .flatMap(each -> each.publishedPorts().stream())
              .toList()) {
        if (Stream.of("127.0.0.1", "::1")
            .anyMatch(host -> Borrower.accepts(new HostPort(host, port), Duration.ZERO))) {
          throw refusal(
              "port %s of service %s is in use on this machine".formatted(port, service.name()));
        }
      }
    }
  }

  private static EnvironmentException refusal(String what) {
    return EnvironmentException.refusal(
        what
            + ", and the tests could reach it in place of Ordeal's copy of the stack: stop it first, as with 'docker compose stop'. Tests that use a container_name need 'docker compose down', which keeps only data in named volumes");
  }

  boolean hasName(String name) {
    return containers.stream().map(DockerCleanup::name).anyMatch(name::equals);
  }
}
