package dev.ordeal.harness.environment.docker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.harness.environment.Containers;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.target.TestSuite;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.testcontainers.containers.ContainerState;

/** The containers of a Compose project that was started to run its test commands. */
final class CommandContainers implements AutoCloseable {
  private final OwnProject project;
  private final HelperContainers helpers;
  private final SdkFolders folders;
  private final Optional<TestSuite> suite;
  private final ExecutorService workers = DockerEnvironment.workers();

  CommandContainers(OwnProject project, HelperContainers helpers, Optional<TestSuite> suite)
      throws EnvironmentException {
    this.suite = suite;
    this.project = project;
    this.helpers = helpers;
    try {
      this.folders = new SdkFolders();
    } catch (IOException e) {
      throw noFolder(e);
    }
  }

  private static EnvironmentException noFolder(IOException e) {
    return new EnvironmentException("cannot create a folder for SDK output: " + e, e);
  }

  /**
   * Lets every service write its SDK output to this machine, and keeps ordinary tests from starting
   * by themselves.
   */
  void prepare(ComposeConfig config) throws EnvironmentException {

    for (Map.Entry<String, ObjectNode> each : config.services().entrySet()) {
      ObjectNode service = each.getValue();
      suite.ifPresent(tests -> tests.makeIdle(each.getKey(), service));
      try {
        service
            .withArrayProperty("volumes")
            .add(folders.add(each.getKey()) + ":" + Containers.SDK_FOLDER + ":z");
      } catch (IOException e) {
        throw noFolder(e);
      }
      Containers.sdkVariables(Containers.SDK_FOLDER)
          .forEach(service.withObjectProperty("environment")::put);
    }
  }

  /** Returns all containers, once they are created. */
  List<CommandContainer> find(List<Loan> nodes) {
    return ComposeProject.created(project.client(), project.name(), List.of()).stream()
        .map(ContainerState::getContainerInfo)
        .map(
            info ->
                new CommandContainer(
                    project.client(),
                    info.getId(),
                    info.getConfig().getLabels().get(ComposeProject.SERVICE),
                    nodes.stream()
                        .filter(loan -> loan.container().equals(info.getId()))
                        .map(Loan::node)
                        .findFirst(),
                    folders,
                    helpers,
                    workers))
        .toList();
  }

  @Override
  public void close() {
    workers.shutdownNow();
    folders.close();
  }
}
