package dev.ordeal.recovery.calls;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.runner.cells.TrafficMode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Sends recorded requests to one copy of a stack again. No other class can, so its {@link
 * TrafficMode} governs every request of Ordeal. Thread-safe.
 */
public final class Resender {
  /** Opens a way to some services of the copy. */
  public interface Routes {
    RequestSender to(Set<String> services) throws EnvironmentException;
  }

  private final Routes routes;
  private final Map<String, RequestSender> senders = new ConcurrentHashMap<>();
  private volatile TrafficMode mode = TrafficMode.OFF;

  /** Creates one that sends nothing until it has a mode. */
  public Resender(Routes routes) {
    this.routes = routes;
  }

  public void setMode(TrafficMode allowed) {
    mode = allowed;
  }

  public TrafficMode mode() {
    return mode;
  }

  public boolean allows(Exchange request) {
    return request.isRepeatable()
        && (mode == TrafficMode.REQUESTS || (mode == TrafficMode.READS && request.isRead()));
  }

  /**
   * Opens a way to each service that has answered a request of a run in plain HTTP, and returns
   * whether there is any. These services must be running.
   */
  public boolean open(RecordedRun run) throws EnvironmentException {
    Set<String> services =
        run.requests().stream()
            .filter(each -> each.isRepeatable() && each.answer().isPresent())
            .map(Exchange::service)
            .collect(Collectors.toSet());
    if (mode.repeatsRequests() && !senders.keySet().containsAll(services)) {
      RequestSender sender = routes.to(services);
      services.forEach(each -> senders.put(each, sender));
    }
    return !services.isEmpty();
  }

  /** Sends a request, unless that is not allowed or its service cannot be reached. */
  public Optional<RequestSender.Sent> send(Exchange request, CallTaps.Observer observer) {
    return Optional.ofNullable(senders.get(request.service()))
        .filter(any -> allows(request))
        .flatMap(each -> each.send(request.service(), request.port(), request.bytes(), observer));
  }
}
