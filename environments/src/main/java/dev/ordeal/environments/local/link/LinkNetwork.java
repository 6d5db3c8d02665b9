package dev.ordeal.environments.local.link;

import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Carries all connections of a cluster through proxies, whose links can be cut or impaired in each
 * direction; the package describes the details. Links refuse connections until their node listens.
 */
public final class LinkNetwork implements AutoCloseable {
  private static final Log LOG = Log.of(LinkNetwork.class);

  private final SelectorLoop loop;
  private final List<LinkPlan> plans;
  private final Map<Direction, DirectionState> states = new LinkedHashMap<>();

  // The following are used only in the loop's thread.
  private final Map<LinkPlan, LinkListener> listeners = new LinkedHashMap<>();
  private final Set<Connection> connections = new LinkedHashSet<>();
  private final Set<NodePort> listening = new HashSet<>();

  private record NodePort(String node, String port) {}

  /**
   * Creates the links and starts their thread.
   *
   * @param name the name of that thread
   * @param seed seeds random delays and corruption
   * @throws IOException if the thread's selector cannot be created
   */
  public LinkNetwork(String name, Collection<LinkPlan> plans, long seed) throws IOException {
    this.plans = List.copyOf(plans);
    SplittableRandom random = new SplittableRandom(seed);
    for (LinkPlan plan : this.plans) {
      states.computeIfAbsent(plan.direction(), direction -> new DirectionState(random.split()));
      states.computeIfAbsent(
          plan.direction().opposite(), direction -> new DirectionState(random.split()));
    }
    loop = new SelectorLoop(name);
    for (LinkPlan plan : this.plans) {
      listeners.put(
          plan,
          new LinkListener(
              loop, plan.front(), plan.backlog(), accepted -> forward(plan, accepted)));
    }
  }

  private void forward(LinkPlan plan, SocketChannel accepted) throws IOException {
    DirectionState forward = states.get(plan.direction());
    DirectionState backward = states.get(plan.direction().opposite());
    Connection connection =
        Connection.dial(loop, accepted, plan.back(), forward, backward, connections::remove);
    if (!connection.isClosed()) {
      connections.add(connection);
    }
  }

  /** Returns the links in their original order. */
  public List<LinkPlan> links() {
    return plans;
  }

  /**
   * Cuts exactly these directions at the same moment, and heals all others. Blocks until this is
   * done, which takes about 20 ms for new cuts.
   *
   * @throws IOException if a link cannot be changed; the message names its address
   */
  public void cut(Set<Direction> directions) throws IOException {
    requireLinks(directions);
    List<BacklogFiller> backlogs =
        loop.call(() -> {
          states.forEach((direction, state) -> state.setCut(directions.contains(direction)));
          List<BacklogFiller> silent = updateListeners();
          // Iterate over a copy, since connections that end leave the set.
          List.copyOf(connections).forEach(Connection::turn);
          return silent;
        });
    BacklogFiller.fill(backlogs);
  }

  private void requireLinks(Set<Direction> directions) {
    for (Direction direction : directions) {
      if (!states.containsKey(direction)) {
        throw new IllegalArgumentException(
            "there is no link between " + direction.from() + " and " + direction.to());
      }
    }
  }

  /**
   * Sets the quality of these directions at the same moment, and makes all others perfect. Data
   * that was already sent keeps its arrival time.
   *
   * @throws IOException if the links are closed
   */
  public void setQuality(Map<Direction, LinkQuality> directions) throws IOException {
    requireLinks(directions.keySet());
    loop.call(() -> {
      states.forEach((direction, state) ->
          state.setQuality(directions.getOrDefault(direction, LinkQuality.PERFECT)));
      return null;
    });
  }

  /**
   * Sets whether the node listens on a port; while it does not, links to the port refuse
   * connections.
   *
   * @throws IOException if a link cannot be changed; the message names its address
   */
  public void listening(String node, String port, boolean listens) throws IOException {
    NodePort changed = new NodePort(node, port);
    List<BacklogFiller> backlogs =
        loop.call(() -> {
          if (listens) {
            listening.add(changed);
          } else {
            listening.remove(changed);
          }
          return updateListeners();
        });
    BacklogFiller.fill(backlogs);
  }

  private List<BacklogFiller> updateListeners() throws IOException {
    List<BacklogFiller> silent = new ArrayList<>();
    IOException failure = null;
    for (Map.Entry<LinkPlan, LinkListener> entry : listeners.entrySet()) {
      try {
        Optional<BacklogFiller> queue = entry.getValue().switchTo(stateOf(entry.getKey()));
        queue.ifPresent(silent::add);
      } catch (IOException e) {
        LOG.warn("{}", e.getMessage());
        failure = e;
      }
    }
    if (failure != null) {
      BacklogFiller.fill(silent);
      throw failure;
    }
    return silent;
  }

  private LinkListener.State stateOf(LinkPlan plan) {
    if (states.get(plan.direction()).isCut() || states.get(plan.direction().opposite()).isCut()) {
      return LinkListener.State.SILENT;
    }
    return listening.contains(new NodePort(plan.direction().to(), plan.port()))
        ? LinkListener.State.OPEN
        : LinkListener.State.REFUSING;
  }

  /** Returns the traffic of each direction so far. */
  public Map<Direction, Traffic> traffic() {
    Map<Direction, Traffic> traffic = new LinkedHashMap<>();
    states.forEach((direction, state) -> traffic.put(direction, state.traffic()));
    return Collections.unmodifiableMap(traffic);
  }

  /** Closes every link and every connection; may be called more than once. */
  @Override
  public void close() {
    try {
      loop.call(() -> {
        for (LinkListener listener : listeners.values()) {
          listener.close();
        }
        List.copyOf(connections).forEach(Connection::abort);
        return null;
      });
    } catch (IOException e) {
      LOG.debug("the links were already closed, or did not close cleanly", e);
    }
    loop.close();
  }
}
