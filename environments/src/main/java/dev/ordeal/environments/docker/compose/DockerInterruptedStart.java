package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.InterruptedStart;
import dev.ordeal.environments.docker.cluster.NodeLogs;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.ComposeService.Condition;
import dev.ordeal.environments.stack.ComposeService.Dependency;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.report.search.CallFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Starts a project that Compose has only created, in the order of {@code depends_on}. Compose
 * itself would leave no moment to tap a service's dependencies before that service starts, and
 * would give up at the kill.
 */
final class DockerInterruptedStart implements InterruptedStart, CallTaps.Listener {
  /** The service that is to be killed, and at which of its calls. */
  record Aim(String service, int call) {}

  private final Aim aim;
  private final CommandContainers project;
  private final List<CommandContainer> containers;
  private final Consumer<CommandContainer> kill;
  private final LongSupplier clock;
  private final List<ComposeService> unstarted;
  private final DockerCallTaps taps;
  private final AtomicInteger calls = new AtomicInteger();
  private volatile Optional<CallTaps.Handle> heldCall = Optional.empty();
  private Optional<Long> killedAtNanos = Optional.empty();
  private volatile boolean isArmed = true;
  private State state = new Waiting("no service has started");

  DockerInterruptedStart(
      Aim aim,
      CommandContainers project,
      List<CommandContainer> containers,
      Consumer<CommandContainer> kill,
      LongSupplier clock) {
    this.aim = aim;
    this.project = project;
    this.containers = containers;
    this.kill = kill;
    this.clock = clock;
    Stack stack = project.stack();
    unstarted = new ArrayList<>(stack.services());
    taps =
        new DockerCallTaps(
            containers.stream()
                .filter(each -> stack.needing(each.service()).contains(aim.service()))
                .toList(),
            containersOf(aim.service()).toList(),
            Set.of());
    taps.listen(this);
  }

  private Stream<CommandContainer> containersOf(String service) {
    return containers.stream().filter(each -> each.service().equals(service));
  }

  /**
   * The call takes effect, and its caller waits for the reply. No later call arrives, however long
   * the kill takes.
   */
  @Override
  public CallTaps.Decision heard(CallTaps.Handle call, Optional<String> caller, byte[] beginning) {
    if (!caller.equals(Optional.of(aim.service()))) {
      return CallTaps.Decision.PASS;
    }
    int number = calls.incrementAndGet();
    if (number != aim.call()) {
      return number < aim.call() || !isArmed
          ? CallTaps.Decision.PASS
          : new CallTaps.Decision(
              CallTaps.Action.of(CallFault.DROP_CALL), CallTaps.Decision.PASS.observer());
    }
    heldCall = Optional.of(call);
    return new CallTaps.Decision(
        CallTaps.Action.of(CallFault.HOLD_REPLY), CallTaps.Decision.PASS.observer());
  }

  @Override
  public State advance() {
    if (isArmed && heldCall.isPresent()) {
      killedAtNanos = Optional.of(clock.getAsLong());
      containersOf(aim.service()).forEach(kill);
      disarm();
      start(List.of(aim.service()));
    }
    if (state instanceof Waiting) {
      startThoseDue();
    }
    return state;
  }

  private void startThoseDue() {
    List<String> due = new ArrayList<>();
    List<State> obstacles = new ArrayList<>();
    for (ComposeService service : unstarted) {
      service.dependencies().stream()
          .flatMap(each -> obstacle(each).stream())
          .findFirst()
          .ifPresentOrElse(obstacles::add, () -> due.add(service.name()));
    }
    if (!due.isEmpty()) {
      state = new Waiting(String.join(", ", due) + " had just been started");
      if (due.contains(aim.service())) {
        attach();
      }
      unstarted.removeIf(each -> due.contains(each.name()));
      start(due);
      return;
    }
    for (String job : project.jobs()) {
      boolean isRequired = !project.stack().optional().contains(job);
      obstacle(new Dependency(job, Condition.SERVICE_COMPLETED_SUCCESSFULLY, isRequired))
          .ifPresent(obstacles::add);
    }
    state =
        Stream.concat(obstacles.stream().filter(Failed.class::isInstance), obstacles.stream())
            .findFirst()
            .orElse(new Started());
  }

  private void attach() {
    try {
      taps.attach();
    } catch (EnvironmentException e) {
      state = new Failed("Ordeal cannot see the calls between the services: " + e.getMessage());
    }
  }

  private void start(List<String> services) {
    try {
      project.start(services);
    } catch (EnvironmentException e) {
      state = new Failed(e.getMessage());
    }
  }

  private Optional<State> obstacle(Dependency awaited) {
    if (unstarted.stream().anyMatch(each -> each.name().equals(awaited.service()))) {
      return Optional.of(new Waiting(awaited.service() + " has not started"));
    }
    return containersOf(awaited.service())
        .filter(any -> awaited.condition() != Condition.SERVICE_STARTED)
        .flatMap(each -> obstacle(each, awaited.condition()).stream())
        .filter(obstacle -> awaited.required() || obstacle instanceof Waiting)
        .findFirst();
  }

  private static Optional<State> obstacle(CommandContainer container, Condition condition) {
    ContainerState now = container.present().orElseThrow().getState();
    boolean mustEnd = condition == Condition.SERVICE_COMPLETED_SUCCESSFULLY;
    if (!Boolean.TRUE.equals(now.getRunning())) {
      return mustEnd && now.getExitCodeLong() == 0
          ? Optional.empty()
          : Optional.of(
              new Failed(
                  "%s ended with exit code %s: %s"
                      .formatted(
                          container.service(),
                          now.getExitCodeLong(),
                          new NodeLogs(container.client()).cause(container.id()))));
    }
    if (mustEnd) {
      return Optional.of(new Waiting(container.service() + " has not ended"));
    }
    // Compose gives up on an unhealthy service, but its user would start the others once it heals.
    return now.getHealth() != null && "healthy".equals(now.getHealth().getStatus())
        ? Optional.empty()
        : Optional.of(new Waiting(container.service() + " is not healthy"));
  }

  @Override
  public Optional<Long> killedAtNanos() {
    return killedAtNanos;
  }

  @Override
  public int calls() {
    return Math.min(calls.get(), aim.call());
  }

  @Override
  public void disarm() {
    isArmed = false;
    heldCall.ifPresent(CallTaps.Handle::end);
    taps.detach();
  }

  void close() {
    taps.close();
  }
}
