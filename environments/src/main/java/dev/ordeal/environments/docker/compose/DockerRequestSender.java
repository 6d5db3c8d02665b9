package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Event;
import com.github.dockerjava.api.model.EventType;
import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.RelayClient;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Sends requests from a helper container in a network of each service, since this machine may have
 * no route to containers. The helpers keep their addresses, and are removed with the trial.
 */
final class DockerRequestSender extends ResultCallback.Adapter<Event> implements RequestSender {
  private record Route(RelayClient relay, String address) {}

  private final List<CommandContainer> containers;
  private final List<HelperProgram> programs = new CopyOnWriteArrayList<>();
  private final Map<String, RelayClient> relays = new ConcurrentHashMap<>();
  private final Map<CommandContainer, Route> routes = new ConcurrentHashMap<>();
  private final AtomicInteger turn = new AtomicInteger();

  DockerRequestSender(List<CommandContainer> containers) {
    this.containers = containers;
  }

  /** Starts the helpers, and tells their addresses. */
  void open(Consumer<String> addresses) throws EnvironmentException {
    CommandContainer any = containers.get(0);
    try {
      for (CommandContainer each : containers) {
        List<String> networks = List.copyOf(addresses(each).keySet());
        if (!networks.isEmpty() && networks.stream().noneMatch(relays::containsKey)) {
          String helper = any.helpers().in(networks.get(0));
          Loan.addresses(any.client().inspectContainerCmd(helper).exec())
              .values()
              .forEach(addresses);
          HelperProgram program = new HelperProgram("the helper that sends requests");
          RelayClient relay = new RelayClient(program::tell);
          programs.add(program);
          relays.put(networks.get(0), relay);
          program.start(any.client(), helper, relay::hear, "perl", "-e", RelayClient.PROGRAM);
        }
      }
      any.client()
          .eventsCmd()
          .withContainerFilter(containers.stream().map(CommandContainer::id).toArray(String[]::new))
          .withEventTypeFilter(EventType.CONTAINER)
          .withEventFilter("start", "die")
          .exec(this);
      containers.forEach(this::follow);
    } catch (RuntimeException e) {
      throw new EnvironmentException(EngineError.of(e), e);
    }
  }

  private static Map<String, String> addresses(CommandContainer container) {
    return container.present().map(Loan::addresses).orElse(Map.of());
  }

  private synchronized void follow(CommandContainer container) {
    addresses(container).entrySet().stream()
        .filter(each -> relays.containsKey(each.getKey()))
        .findFirst()
        .ifPresentOrElse(
            each -> routes.put(container, new Route(relays.get(each.getKey()), each.getValue())),
            () -> routes.remove(container));
  }

  @Override
  public void onNext(Event event) {
    for (CommandContainer each : containers) {
      if (!each.id().equals(event.getActor().getAttributes().get("name"))) {
        continue; // The engine's filter also matches longer names.
      }
      if (event.getAction().equals("die")) {
        routes.remove(each);
      } else {
        follow(each);
      }
    }
  }

  @Override
  public Optional<Sent> send(String service, int port, byte[] request, CallTaps.Observer observer) {
    List<Route> running =
        containers.stream()
            .filter(each -> each.service().equals(service))
            .flatMap(each -> Optional.ofNullable(routes.get(each)).stream())
            .toList();
    if (running.isEmpty()) {
      return Optional.empty();
    }
    Route route = running.get(Math.floorMod(turn.getAndIncrement(), running.size()));
    return Optional.of(route.relay().send(new HostPort(route.address(), port), request, observer));
  }

  @Override
  public void close() {
    programs.forEach(HelperProgram::stop);
    try {
      super.close();
    } catch (IOException e) {
      LoggerFactory.getLogger(DockerRequestSender.class).debug("closing the stream of events", e);
    }
  }
}
