package dev.ordeal.harness.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.runner.scenario.NodeMapping;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RealClientsTests {
  @Test
  void an_operation_that_followers_refuse_finds_the_leader() {
    List<String> nodes = List.of("n1", "n2", "n3");
    NodeMapping mapping = new NodeMapping(nodes, nodes);
    List<String> asked = new CopyOnWriteArrayList<>();
    RealClients clients =
        new RealClients(
            (thread, operation) -> {
              asked.add(mapping.node(thread));
              return CompletableFuture.completedFuture(
                  mapping.node(thread).equals("n1") ? EventType.OK : EventType.FAIL);
            },
            6 * RealClients.THREADS_EACH);
    Operation write = new Operation("write", "k", 1L);
    Move.Call call =
        new Move.Call(
            0, 0, 4, write, Optional.of(new Event(1, 0, 4, EventType.OK, write, "n2", null)));

    assertThat(clients.sendToAny(mapping.atEachNode(4).boxed().toList(), call).join()).hasValue(3);
    assertThat(asked).containsExactly("n2", "n3", "n1");
  }
}
