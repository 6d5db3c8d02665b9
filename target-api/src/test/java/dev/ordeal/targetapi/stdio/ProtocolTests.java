package dev.ordeal.targetapi.stdio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.harness.target.MessageProgram.ProtocolException;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Completion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtocolTests {
  private static final Operation READ = new Operation("read", "k3", null);
  private static final Operation CAS = new Operation("cas", "k3", List.of(1L, 2L));

  @Test
  void requests_are_those_of_maelstrom() {
    assertThat(Protocol.request("lin-kv", CAS))
        .isEqualTo(Map.of("type", "cas", "key", 3L, "from", 1L, "to", 2L));
    assertThat(Protocol.request("broadcast", new Operation("broadcast", null, 7L)))
        .isEqualTo(Map.of("type", "broadcast", "message", 7L));
  }

  @Test
  void the_path_of_a_program_with_arguments_may_have_blanks(@TempDir Path folder) throws Exception {
    String program = Files.createFile(folder.resolve("my node.py")).toString();
    Target target = new StdioTarget().with(Map.<String, Object>of("node", program + " x y"));

    assertThat(target.messageProgram().orElseThrow().command()).containsExactly(program, "x", "y");
  }

  @Test
  void null_is_an_empty_list() throws Exception {
    Operation read = new Operation("read", null, null);
    Operation poll = new Operation("poll", null, Map.of("a", 0L));
    Map<String, Object> none = MessageProgram.fields("type", "read_ok", "messages", null);
    Map<String, Object> polled =
        Map.of("type", "poll_ok", "msgs", MessageProgram.fields("a", null));

    assertThat(Protocol.completion("broadcast", read, none).value()).isEqualTo(List.of());
    assertThat(Protocol.completion("kafka", poll, polled).value())
        .isEqualTo(Map.of("a", List.of()));
  }

  @Test
  void a_list_of_the_wrong_shape_is_a_mistake_of_the_node() {
    Operation poll = new Operation("poll", null, Map.of("a", 0L));
    Operation txn = new Operation("txn", "k0", List.of(Arrays.asList("r", "x", null)));
    Map<String, Object> polled = Map.of("type", "poll_ok", "msgs", Map.of("a", List.of(7L)));
    Map<String, Object> read = Map.of("type", "txn_ok", "txn", List.of(List.of("r", 0L, 7L)));

    assertThatThrownBy(() -> Protocol.completion("kafka", poll, polled))
        .hasMessageContaining("[offset, message]");
    assertThatThrownBy(() -> Protocol.completion("append-txn", txn, read))
        .hasMessageContaining("must return a list");
  }

  /** Programs in Go often return 0 for a missing key of a map. */
  @Test
  void a_register_that_reads_as_0_was_never_written() throws Exception {
    Operation txn = new Operation("txn", "k0", List.of(Arrays.asList("r", "x", null)));
    Map<String, Object> reply = Map.of("type", "txn_ok", "txn", List.of(List.of("r", 0L, 0L)));

    assertThat(Protocol.completion("register-txn", txn, reply).value())
        .isEqualTo(List.of(Arrays.asList("r", "x", null)));
  }

  @Test
  void transactions_have_integer_keys_and_answers_to_their_reads() throws Exception {
    Operation txn =
        new Operation(
            "txn", "k2", List.of(Arrays.asList("r", "y", null), List.of("append", "x", 5L)));
    List<Object> sent = List.of(Arrays.asList("r", 7L, null), List.of("append", 6L, 5L));
    List<Object> answer = List.of(List.of("r", 7L, List.of(1L)), List.of("append", 6L, 5L));

    assertThat(Protocol.request("append-txn", txn)).isEqualTo(Map.of("type", "txn", "txn", sent));
    assertThat(Protocol.completion("append-txn", txn, Map.of("type", "txn_ok", "txn", answer)))
        .isEqualTo(
            Completion.ok(List.of(List.of("r", "y", List.of(1L)), List.of("append", "x", 5L))));
    for (List<Object> wrong :
        List.of(List.<Object>of(), answer.subList(0, 1), List.<Object>of(1L, 2L))) {
      assertThatThrownBy(
              () -> Protocol.completion("append-txn", txn, Map.of("type", "txn_ok", "txn", wrong)))
          .hasMessageStartingWith("'txn' must have the steps of the request, [[r, 7, null], ");
    }
  }

  @Test
  void only_errors_that_are_definite_mean_that_nothing_happened() throws Exception {
    assertThat(refused(CAS, 22)).isEqualTo(Completion.fail(CAS.value(), "error 22"));
    assertThat(refused(CAS, 13)).isEqualTo(Completion.info(CAS.value(), "error 13"));
    assertThat(refused(CAS, 1000)).isEqualTo(Completion.info(CAS.value(), "error 1000"));
    assertThat(refused(READ, 0)).isEqualTo(Completion.fail(null, "error 0"));
    assertThat(refused(READ, 20)).isEqualTo(Completion.ok(null));
  }

  private static Completion refused(Operation operation, long code) throws ProtocolException {
    return Protocol.completion("lin-kv", operation, Map.of("type", "error", "code", code));
  }

  @Test
  void a_reply_has_exactly_the_fields_that_the_protocol_names() {
    assertThatThrownBy(() -> Protocol.completion("lin-kv", READ, Map.of("type", "read_ok")))
        .hasMessage("it needs the field 'value'");
    assertThatThrownBy(
            () -> Protocol.completion("lin-kv", CAS, Map.of("type", "cas_ok", "value", 1L)))
        .hasMessage("it must not have the field 'value', only type, in_reply_to");
    assertThatThrownBy(() -> Protocol.completion("lin-kv", CAS, Map.of("type", "write_ok")))
        .hasMessage("its type must be cas_ok or error, not write_ok");
  }

  @ParameterizedTest
  @CsvSource({
    "GRID, n4, n1 n3 n5 n7",
    "LINE, n4, n3 n5",
    "TREE, n4, n1",
    "TREE3, n1, n0 n4 n5 n6",
    "GRID, n2, n1 n5",
    "TOTAL, n0, n1 n2 n3 n4 n5 n6 n7 n8"
  })
  void nodes_are_told_their_neighbours(Topology topology, String node, String neighbours) {
    List<String> nodes = new StdioTarget().nodeNames(9);

    assertThat(topology.of(nodes).get(node)).isEqualTo(List.of(neighbours.split(" ", -1)));
  }
}
