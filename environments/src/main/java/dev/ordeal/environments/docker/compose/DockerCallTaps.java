package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.Parallel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  private final List<CommandContainer> callers;
  private final Set<String> senders;

  /**
   * Prepares the taps of some containers.
   *
   * @param callers further containers whose calls are known as theirs, whenever they start
   * @param senders the addresses from which Ordeal sends requests itself, now or later
   */
  DockerCallTaps(
      List<CommandContainer> containers, List<CommandContainer> callers, Set<String> senders) {
    this.senders = senders;
    this.containers = containers;
    this.callers = callers;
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
        .flatMap(found ->
            Loan.started(found)
                .map(time -> new Start(time, List.copyOf(Loan.addresses(found).values()))))
        .filter(start -> !start.addresses().isEmpty());
  }

  private Optional<EnvironmentException> follow(CommandContainer container) {
    Optional<Start> start = start(container);
    Optional<Attached> present = Optional.ofNullable(attached.get(container));
    if (present
        .filter(each -> !each.tap().program().hasEnded())
        .map(Attached::start)
        .equals(start)) {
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
        container.helpers().inside(container.id(), container.service(), HelperContainers.IDLE);
    CallTap tap = new CallTap(container.service(), this::decide);
    attached.put(container, new Attached(start, helper, tap));
    tap.start(container.client(), helper);
  }

  private Decision decide(Handle call, String address, CallTap.Place place, byte[] beginning) {
    if (senders.contains(address)) {
      return Decision.PASS;
    }
    Optional<String> caller = serviceAt(address);
    return switch (place) {
      case FIRST, LATER -> listener.heard(call, caller, beginning);
      case WAITED ->
          caller.map(name -> listener.heardAtReply(call, name, beginning)).orElse(Decision.PASS);
      case PUSHED ->
          caller.map(name -> listener.heardPush(call, name, beginning)).orElse(Decision.PASS);
    };
  }

  private Optional<String> serviceAt(String address) {
    if (!services.containsKey(address)) {
      callers.forEach(each -> each.addresses().forEach(own -> services.put(own, each.service())));
    }
    return Optional.ofNullable(services.get(address));
  }

  @Override
  public void detach() {
    containers.forEach(this::detach);
  }

  private void detach(CommandContainer container) {
    Optional.ofNullable(attached.remove(container))
        .ifPresent(old -> {
          old.tap().program().stop();
          DockerCleanup.attempt(old.helper(), () -> container.helpers().remove(old.helper()));
        });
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
    taps.forEach(tap -> tap.program().awaitAcknowledgement());
  }

  @Override
  public Optional<String> blindSpot() {
    return containers.stream()
        .flatMap(each -> each.present().stream())
        .filter(Loan::hasIpv6)
        .findAny()
        .map(any -> "the services have IPv6 addresses, and Ordeal sees only calls over IPv4");
  }

  /** Ends the programs. Their helpers are removed with the trial. */
  @Override
  public void close() {
    taps().forEach(tap -> tap.program().stop());
  }
}
