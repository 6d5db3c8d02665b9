package dev.ordeal.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Compares the story with the true states of a model cluster under random faults. */
class StoryTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
  private static final List<String> FAULTS =
      List.of("kill", "restarts", "power", "pause", "disk", "partition");

  private record Fault(long number, String family, String node, boolean refused) {}

  /** What was true after a fault had begun or ended. */
  private record Truth(long nanos, List<Lane.State> states) {}

  /** A cluster, and the history that its faults and operations leave. */
  private static final class World {
    final List<Event> events = new ArrayList<>();
    final List<Truth> truths = new ArrayList<>();
    final Map<Long, Fault> inForce = new TreeMap<>();
    final Set<String> down = new TreeSet<>();
    final Set<String> paused = new TreeSet<>();
    final List<Event> calls = new ArrayList<>();
    long now = 1;

    World(Random random) {
      operation("n1");
      for (int step = 1 + random.nextInt(60); step > 0; step--) {
        // Steps may share an instant, or lie far apart.
        now += random.nextInt(3) == 0 ? 0 : 1L << random.nextInt(34);
        String node = NODES.get(random.nextInt(NODES.size()));
        String family = FAULTS.get(random.nextInt(FAULTS.size()));
        int choice = random.nextInt(3);
        if (choice == 0 && !inForce.isEmpty()) {
          end(List.copyOf(inForce.values()).get(random.nextInt(inForce.size())));
        } else if (choice == 1) {
          operation(node);
        } else {
          begin(new Fault(events.size(), family, node, random.nextInt(9) == 0));
        }
      }
    }

    void operation(String node) {
      calls.add(record(0, EventType.INVOKE, new Operation("read", "k", null), node));
      record(0, EventType.OK, new Operation("read", "k", 1L), node);
    }

    void begin(Fault fault) {
      inForce.put(fault.number(), fault);
      if (!fault.refused() && FAULTS.indexOf(fault.family()) < 3) {
        down.add(fault.node());
        paused.remove(fault.node());
      } else if (!fault.refused()
          && fault.family().equals("pause")
          && !down.contains(fault.node())) {
        paused.add(fault.node());
      }
      nemesis("start-", fault, fault.refused() ? "refused" : "installed");
    }

    void end(Fault fault) {
      inForce.remove(fault.number());
      if (FAULTS.indexOf(fault.family()) < 3) {
        down.remove(fault.node());
      } else if (fault.family().equals("pause")) {
        paused.remove(fault.node());
      }
      nemesis("stop-", fault, "installed");
    }

    void nemesis(String verb, Fault fault, String status) {
      Map<String, Object> value = new HashMap<>();
      value.putAll(Map.of("strike", fault.number(), "nodes", List.of(fault.node())));
      if (fault.family().equals("partition")) {
        List<String> others = NODES.stream().filter(each -> !each.equals(fault.node())).toList();
        value.put("deaf", Map.of(fault.node(), others));
      }
      Operation operation = new Operation(verb + fault.family(), null, Map.copyOf(value));
      record(Event.NEMESIS, EventType.INVOKE, operation, null);
      Map<String, String> seen = Map.of("status", status, "seen", "event " + events.size());
      value.put("evidence", Map.of("status", status, "nodes", Map.of(fault.node(), seen)));
      record(Event.NEMESIS, EventType.INFO, operation.withValue(value), null);
      truths.add(new Truth(now, NODES.stream().map(this::state).toList()));
    }

    Lane.State state(String node) {
      if (down.contains(node) || paused.contains(node)) {
        return down.contains(node) ? Lane.State.DOWN : Lane.State.PAUSED;
      }
      List<String> families =
          inForce.values().stream()
              .filter(fault -> fault.node().equals(node) && !fault.refused())
              .map(Fault::family)
              .toList();
      if (families.contains("partition")) {
        return Lane.State.CUT;
      }
      return families.contains("disk") ? Lane.State.IMPAIRED : Lane.State.UP;
    }

    Event record(int process, EventType type, Operation operation, String node) {
      events.add(new Event(events.size(), now, process, type, operation, node, null));
      return events.get(events.size() - 1);
    }
  }

  private static Story story(World world, Event wrong) throws Exception {
    String verdict =
        """
        {"verdict":"invalid","involved":[{"role":"wrong","process":0,"f":"read","type":"ok",
        "call":%1$d,"return":%2$d,"callTime":%3$d,"returnTime":%3$d,"node":"%4$s"}]}
        """
            .formatted(wrong.index(), wrong.index() + 1, wrong.time(), wrong.node());
    JsonMapper json = new JsonMapper();
    ReportData bare = ReportData.of("random", new History(world.events), json.readTree(verdict));
    ReportData report =
        new ReportData(
            bare.name(),
            null,
            json.valueToTree(Map.of("nodes", NODES)),
            bare.verdict(),
            bare.messages(),
            bare.history(),
            bare.operations(),
            bare.availability(),
            bare.events(),
            bare.source(),
            List.of());
    return Account.of(report).story().orElseThrow();
  }

  private static long operations(Story.Row row) {
    return switch (row.kind()) {
      case FAULT, HEAL -> 0;
      default ->
          row.words().contains(" operations") ? Long.parseLong(row.words().split(" ", -1)[0]) : 1;
    };
  }

  @Test
  @Tag("checkers")
  void shows_each_fault_and_operation_and_the_true_state_of_each_node() throws Exception {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      World world = new World(random);
      Event wrong = world.calls.get(random.nextInt(world.calls.size()));

      Story story = story(world, wrong);

      List<Truth> drawn = new ArrayList<>();
      List<Lane.State> before = NODES.stream().map(node -> Lane.State.UP).toList();
      for (Story.Row row : story.all()) {
        List<Lane.State> states = row.lanes().stream().map(Lane::state).toList();
        if (operations(row) == 0) {
          drawn.add(new Truth(row.nanos(), states));
        } else {
          assertThat(states).as("seed %d: %s", seed, row).isEqualTo(before);
        }
        before = states;
      }
      assertThat(drawn).as("seed %d", seed).isEqualTo(world.truths);
      assertThat(story.all().stream().mapToLong(StoryTests::operations).sum())
          .as("seed %d", seed)
          .isEqualTo(world.calls.size());
      Story.Row last = story.rows().get(story.rows().size() - 1);
      assertThat(List.of(last.kind(), last.nanos(), last.at()))
          .as("seed %d", seed)
          .isEqualTo(List.of(Story.Kind.FAILURE, wrong.time(), List.of(wrong.node())));
      assertThat(story.earlier().size() + story.rows().size() - operationRows(story))
          .as("faults before the failure, seed %d", seed)
          .isEqualTo(
              world.events.stream().limit(wrong.index()).filter(Event::isNemesis).count() / 2);
    }
  }

  private static long operationRows(Story story) {
    return story.all().stream()
        .limit((long) story.earlier().size() + story.rows().size())
        .filter(row -> operations(row) > 0)
        .count();
  }
}
