package dev.ordeal.harness.target;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * The ordinary tests of a Compose file, which know nothing of faults.
 *
 * <p>This type is internal.
 *
 * @param checks made one after the other; the tests pass if all do
 * @param ownService the service that exists only to run them
 * @param isOfHealth whether they are health checks and ports, which must tolerate being interrupted
 * @param note tells the user which tests these are
 */
public record TestSuite(
    List<Check> checks, Optional<String> ownService, boolean isOfHealth, String note) {
  /** A check of each container of a service. */
  public sealed interface Check {
    String service();
  }

  /** A command that must exit with 0. */
  public record Command(String service, List<String> words) implements Check {}

  /**
   * One of these ports must be open. Files often publish others that are not, as for a debugger.
   */
  public record OpenPort(String service, List<Integer> ports) implements Check {}

  /** Returns the tests of a target that has neither clients nor test commands. */
  public static Optional<TestSuite> of(Target target) {
    return TargetAbilities.of(target).find(ServicesTarget.class).flatMap(ServicesTarget::suite);
  }

  public boolean runsIn(String service) {
    return checks.stream().anyMatch(check -> check.service().equals(service));
  }

  /** Changes the keys of a service so that the tests' own container only waits for commands. */
  public void makeIdle(String name, ObjectNode service) {
    if (ownService.equals(Optional.of(name))) {
      service.remove("command");
      service.putArray("entrypoint").add(IdleProgram.PATH);
      service.putObject("healthcheck").put("disable", true);
    }
  }
}
