package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Event;
import com.github.dockerjava.api.model.EventType;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches for processes that exit by themselves, and logs them. */
public final class ExitWatcher implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ExitWatcher.class);

  private record Exit(String node, String words) {}

  private final Map<String, NodeContainer> byContainer = new HashMap<>();
  private final Map<String, List<String>> crashes = new HashMap<>();
  private final Consumer<String> started;
  private final List<ResultCallback.Adapter<Event>> events;
  private final List<Exit> exits = new CopyOnWriteArrayList<>();
  private final Set<String> outOfMemory = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * Starts to watch these processes, by node.
   *
   * @param started called with the node's name whenever a process starts
   * @param others further containers whose crashes are counted, whether they are nodes or not
   */
  public ExitWatcher(
      Machines machines,
      Map<String, NodeContainer> processes,
      Consumer<String> started,
      List<String> others) {
    Stream.concat(processes.values().stream().map(NodeContainer::container), others.stream())
        .forEach(id -> crashes.put(id, new CopyOnWriteArrayList<>()));
    processes.values().forEach(process -> byContainer.put(process.container(), process));
    this.started = started;
    this.events = machines.engines().stream().map(this::watch).toList();
  }

  private ResultCallback.Adapter<Event> watch(Engine engine) {
    return engine
        .client()
        .eventsCmd()
        .withContainerFilter(crashes.keySet().toArray(String[]::new))
        .withEventTypeFilter(EventType.CONTAINER)
        .withEventFilter("die", "start", "oom")
        .exec(
            new ResultCallback.Adapter<>() {
              @Override
              public void onNext(Event event) {
                String id =
                    crashes.containsKey(event.getActor().getId())
                        ? event.getActor().getId()
                        : event.getActor().getAttributes().get("name");
                if (!crashes.containsKey(id)) {
                  return; // The engine's filter also matches longer names.
                }
                switch (event.getAction()) {
                  case "start" -> node(id).map(NodeContainer::node).ifPresent(started);
                  case "oom" -> outOfMemory.add(id);
                  default -> ended(engine, id, event.getActor().getAttributes().get("exitCode"));
                }
              }

              @Override
              public void onError(Throwable failure) {
                if (!closed) {
                  log.warn(
                      engine.named("cannot watch for exits of processes any more: {}"),
                      EngineError.of(failure));
                }
              }
            });
  }

  private Optional<NodeContainer> node(String container) {
    return Optional.ofNullable(byContainer.get(container));
  }

  private void ended(Engine engine, String container, String code) {
    String memory = outOfMemory.remove(container) ? " (out of memory)" : "";
    Optional<NodeContainer> process = node(container);
    if (process.isPresent() && process.get().exitWasExpected()) {
      return;
    }
    String how = "exit code " + code + memory + ": ";
    NodeLogs logs = new NodeLogs(engine.client());
    if (!"0".equals(code)) {
      crashes.get(container).add(how + logs.cause(container));
    }
    if (process.isPresent()) {
      String exit =
          process.get().node() + " exited by itself with " + how + logs.lastLine(container);
      log.warn(exit);
      exits.add(new Exit(process.get().node(), exit));
    }
  }

  /** Describes each exit that neither a fault nor the harness caused. */
  public List<String> endings() {
    return exits.stream().map(Exit::words).toList();
  }

  public List<String> crashes(String container) {
    return List.copyOf(crashes.get(container));
  }

  public int count(String node) {
    return (int) exits.stream().filter(exit -> exit.node().equals(node)).count();
  }

  @Override
  public void close() {
    closed = true;
    for (ResultCallback.Adapter<Event> stream : events) {
      try {
        stream.close();
      } catch (IOException e) {
        log.debug("closing the stream of events", e);
      }
    }
  }
}
