package dev.ordeal.harness.environment.docker;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Event;
import com.github.dockerjava.api.model.EventType;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches for processes that exit by themselves, and logs them. */
final class ExitWatcher implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ExitWatcher.class);

  private record Exit(String node, boolean isError, String how) {
    String words() {
      return node + " exited by itself with " + how;
    }
  }

  private final Map<String, NodeContainer> byContainer = new HashMap<>();
  private final Consumer<String> started;
  private final List<ResultCallback.Adapter<Event>> events;
  private final List<Exit> exits = new CopyOnWriteArrayList<>();
  private final Set<String> outOfMemory = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * Starts to watch these processes, by node.
   *
   * @param started called with the node's name whenever a process starts
   */
  ExitWatcher(Machines machines, Map<String, NodeContainer> processes, Consumer<String> started) {
    processes.values().forEach(process -> byContainer.put(process.container(), process));
    this.started = started;
    this.events = machines.engines().stream().map(this::watch).toList();
  }

  private ResultCallback.Adapter<Event> watch(Engine engine) {
    return engine
        .client()
        .eventsCmd()
        .withContainerFilter(byContainer.keySet().toArray(String[]::new))
        .withEventTypeFilter(EventType.CONTAINER)
        .withEventFilter("die", "start", "oom")
        .exec(
            new ResultCallback.Adapter<>() {
              @Override
              public void onNext(Event event) {
                NodeContainer process = byContainer.get(event.getActor().getId());
                if ("start".equals(event.getAction())) {
                  started.accept(process.node());
                } else if ("oom".equals(event.getAction())) {
                  outOfMemory.add(process.node());
                } else {
                  ended(process, event);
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

  private void ended(NodeContainer process, Event event) {
    Map<String, String> attributes = event.getActor().getAttributes();
    String memory = outOfMemory.remove(process.node()) ? " (out of memory)" : "";
    if (!process.exitWasExpected()) {
      String code = attributes.get("exitCode");
      Exit exit =
          new Exit(
              process.node(),
              !"0".equals(code),
              "exit code " + code + memory + ": " + process.logs().lastLine(process.container()));
      log.warn(exit.words());
      exits.add(exit);
    }
  }

  /** Describes each exit that neither a fault nor the harness caused. */
  List<String> endings() {
    return exits.stream().map(Exit::words).toList();
  }

  List<String> crashes(String node) {
    return exits.stream()
        .filter(exit -> exit.node().equals(node) && exit.isError())
        .map(Exit::how)
        .toList();
  }

  int count(String node) {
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
