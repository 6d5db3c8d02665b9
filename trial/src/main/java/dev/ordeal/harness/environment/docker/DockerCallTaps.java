package dev.ordeal.harness.environment.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.ordeal.harness.environment.CallTaps;
import dev.ordeal.harness.environment.EnvironmentException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps a {@link CallTap} in the network of each running container of a stack. That network ends
 * with the container's process, so each start needs a new tap. A container without an address of
 * its own may be in this machine's network, and gets none.
 */
final class DockerCallTaps implements CallTaps, AutoCloseable {
  /** One start of a container. */
  private record Start(String time, List<String> addresses) {}

  private record Attached(Start start, String helper, CallTap tap) {}

  private final List<CommandContainer> containers;
  private final Map<CommandContainer, Attached> attached = new ConcurrentHashMap<>();

  /** The service of each address. Any other caller belongs to the tests. */
  private final Map<String, String> services = new ConcurrentHashMap<>();

  private volatile Listener listener = (call, caller, beginning) -> Decision.PASS;

  DockerCallTaps(List<CommandContainer> containers) {
    this.containers = containers;
  }

  @Override
  public void attach() throws EnvironmentException {
    Optional<EnvironmentException> problem =
        Parallel.each(containers.get(0).workers(), containers, this::follow).values().stream()
            .flatMap(Optional::stream)
            .findFirst();
    if (problem.isPresent()) {
      throw problem.get();
    }
  }

  private static Optional<Start> start(CommandContainer container) {
    return container
        .present()
        .filter(DockerCallTaps::runs)
        .map(
            found ->
                new Start(
                    found.getState().getStartedAt(), List.copyOf(Loan.addresses(found).values())))
        .filter(start -> !start.addresses().isEmpty());
  }

  private static boolean runs(InspectContainerResponse container) {
    return Boolean.TRUE.equals(container.getState().getRunning())
        && !Boolean.TRUE.equals(container.getState().getRestarting());
  }

  private Optional<EnvironmentException> follow(CommandContainer container) {
    Optional<Start> start = start(container);
    Optional<Attached> present = Optional.ofNullable(attached.get(container));
    if (present.filter(each -> !each.tap().hasEnded()).map(Attached::start).equals(start)) {
      return Optional.empty();
    }
    detach(container);
    try {
      if (start.isPresent()) {
        attach(container, start.get());
      }
      return Optional.empty();
    } catch (EnvironmentException | RuntimeException e) {
      detach(container);
      // A container that has ended meanwhile explains the error.
      return Optional.of(
              new EnvironmentException(
                  e instanceof RuntimeException other ? EngineError.of(other) : e.getMessage(), e))
          .filter(any -> start(container).equals(start));
    }
  }

  private void attach(CommandContainer container, Start start) throws EnvironmentException {
    start.addresses().forEach(address -> services.put(address, container.service()));
    String helper =
        container
            .helpers()
            .inside(container.id(), container.service(), List.of("sleep", "infinity"));
    CallTap tap =
        new CallTap(
            container.service(),
            (call, address, beginning) ->
                listener.heard(call, Optional.ofNullable(services.get(address)), beginning));
    attached.put(container, new Attached(start, helper, tap));
    tap.start(container.client(), helper);
  }

  private void detach(CommandContainer container) {
    Optional.ofNullable(attached.remove(container))
        .ifPresent(
            old -> {
              stop(old.tap());
              DockerCleanup.attempt(old.helper(), () -> container.helpers().remove(old.helper()));
            });
  }

  private static void stop(CallTap tap) {
    try {
      tap.close();
    } catch (IOException e) {
      // Its program ends with its helper.
    }
  }

  private List<CallTap> taps() {
    return attached.values().stream().map(Attached::tap).toList();
  }

  @Override
  public void listen(Listener next) {
    taps().forEach(CallTap::forgetObservers);
    listener = next;
  }

  @Override
  public synchronized void hearCalls(boolean hears) {
    List<CallTap> taps = taps();
    taps.forEach(tap -> tap.ignore(hears ? List.of() : new ArrayList<>(services.keySet())));
    taps.forEach(CallTap::awaitAcknowledgement);
  }

  @Override
  public Optional<Handle> send(String service, int port, byte[] request, Observer observer) {
    return containers.stream()
        .filter(each -> each.service().equals(service))
        .flatMap(each -> Optional.ofNullable(attached.get(each)).stream())
        .findFirst()
        .map(each -> each.tap().send(each.start().addresses().get(0), port, request, observer));
  }

  /** Ends the programs. Their helpers are removed with the trial. */
  @Override
  public void close() {
    taps().forEach(DockerCallTaps::stop);
  }
}
