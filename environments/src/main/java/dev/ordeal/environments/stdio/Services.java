package dev.ordeal.environments.stdio;

import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.harness.target.MessageProgram.ProtocolException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The services that nodes may use, as in Maelstrom. They never fail and are always reachable. */
final class Services {

  /** Executes the requests of all nodes. */
  private interface Service {
    Map<String, Object> answer(String node, Map<String, Object> request) throws ProtocolException;
  }

  private Services() {}

  static void addTo(MessageNetwork network, MessageWorld world, SplittableRandom random) {
    add("lin-kv", new Linearizable(), network, world);
    add("seq-kv", new Sequential(random.split()), network, world);
    add("lww-kv", new LastWriteWins(random.split()), network, world);
    add("lin-tso", new Timestamps(), network, world);
  }

  private static void add(
      String name, Service service, MessageNetwork network, MessageWorld world) {
    network.addService(
        name,
        (message, id) -> {
          try {
            network.send(message.reply(service.answer(message.src(), message.body())));
          } catch (ProtocolException e) {
            world.violated(
                Rule.SERVICE,
                "%s asked %s for %s: %s"
                    .formatted(
                        message.src(),
                        name,
                        Message.quoted(Message.json(message.body())),
                        e.getMessage()));
          }
          return true;
        });
  }

  /** {@code lin-kv}: one linearizable store. */
  private static final class Linearizable implements Service {
    private final Map<Object, Object> state = new LinkedHashMap<>();

    @Override
    public Map<String, Object> answer(String node, Map<String, Object> request)
        throws ProtocolException {
      KeyValue result = KeyValue.of(state, request);
      if (result.key() != null) {
        state.put(result.key(), result.value());
      }
      return result.reply();
    }
  }

  /**
   * {@code seq-kv}: sequentially consistent. A request that changes nothing may be answered from
   * any recent state, but not from one that is older than the last state this node saw.
   */
  private static final class Sequential implements Service {
    private static final int STATES_MAX = 32;

    private final SplittableRandom random;
    private final List<Map<Object, Object>> states = new ArrayList<>(List.of(Map.of()));

    /** The number of the first state that is kept. */
    private long first;

    /** For each node, the number of the newest state that it saw. */
    private final Map<String, Long> seen = new LinkedHashMap<>();

    Sequential(SplittableRandom random) {
      this.random = random;
    }

    @Override
    public Map<String, Object> answer(String node, Map<String, Object> request)
        throws ProtocolException {
      long newest = first + states.size() - 1;
      long oldest = Math.max(first, seen.getOrDefault(node, 0L));
      long drawn = oldest + random.nextLong(newest - oldest + 1);
      KeyValue result = KeyValue.of(states.get((int) (drawn - first)), request);
      if (result.key() != null) {
        drawn = newest;
        result = KeyValue.of(states.get((int) (newest - first)), request);
      }
      if (result.key() != null) {
        Map<Object, Object> next = new LinkedHashMap<>(states.get(states.size() - 1));
        next.put(result.key(), result.value());
        states.add(next);
        drawn++;
        if (states.size() > STATES_MAX) {
          states.remove(0);
          first++;
        }
      }
      seen.put(node, drawn);
      return result.reply();
    }
  }

  /** {@code lww-kv}: two replicas that merge now and then; the later of two writes wins. */
  private static final class LastWriteWins implements Service {

    /** A value with the Lamport time of its write. */
    private record Written(Object value, long time, int replica) {
      boolean isAfter(Written other) {
        return other == null
            || time > other.time
            || (time == other.time && replica > other.replica);
      }
    }

    private final SplittableRandom random;
    private final List<Map<Object, Written>> replicas =
        List.of(new LinkedHashMap<>(), new LinkedHashMap<>());
    private final long[] clocks = new long[2];

    LastWriteWins(SplittableRandom random) {
      this.random = random;
    }

    @Override
    public Map<String, Object> answer(String node, Map<String, Object> request)
        throws ProtocolException {
      int chosen = random.nextInt(replicas.size());
      Map<Object, Object> values = new LinkedHashMap<>();
      replicas.get(chosen).forEach((key, written) -> values.put(key, written.value()));
      KeyValue result = KeyValue.of(values, request);
      if (result.key() != null) {
        replicas
            .get(chosen)
            .put(result.key(), new Written(result.value(), ++clocks[chosen], chosen));
      }
      merge(random.nextInt(replicas.size()), random.nextInt(replicas.size()));
      return result.reply();
    }

    private void merge(int from, int to) {
      replicas
          .get(from)
          .forEach((key, written) -> {
            if (written.isAfter(replicas.get(to).get(key))) {
              replicas.get(to).put(key, written);
            }
          });
      clocks[to] = Math.max(clocks[to], clocks[from]);
    }
  }

  /** {@code lin-tso}: hands out 0, 1, 2 and so on. */
  private static final class Timestamps implements Service {
    private long next;

    @Override
    public Map<String, Object> answer(String node, Map<String, Object> request)
        throws ProtocolException {
      if (!"ts".equals(request.get("type"))) {
        throw new ProtocolException("it knows ts, not '" + request.get("type") + "'");
      }
      return MessageProgram.fields("type", "ts_ok", "ts", next++);
    }
  }
}
