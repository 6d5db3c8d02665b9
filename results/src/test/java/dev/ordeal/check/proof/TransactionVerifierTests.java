package dev.ordeal.check.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.transaction.IsolationLevel;
import dev.ordeal.check.transaction.RandomTransactions;
import dev.ordeal.check.transaction.TransactionChecker;
import dev.ordeal.check.transaction.VersionedHistories;
import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Passes the proofs of random histories to the verifier, which knows nothing of the checker. */
class TransactionVerifierTests {
  private static final int HISTORIES = Integer.getInteger("ordeal.transactions.histories", 500);
  private static final ObjectMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  @Test
  void every_proof_about_lists_is_accepted() {
    verifyAll(seed -> RandomTransactions.history(seed, true, 3 + (int) (seed % 4)));
  }

  @Test
  void every_proof_about_registers_is_accepted() {
    verifyAll(seed -> RandomTransactions.history(seed, false, 3 + (int) (seed % 4)));
  }

  @Test
  @Tag("checkers")
  void every_proof_about_registers_with_versions_is_accepted() {
    verifyAll(seed ->
        VersionedHistories.of(RandomTransactions.history(seed, false, 3 + (int) (seed % 4)), seed));
  }

  private static void verifyAll(LongFunction<History> histories) {
    for (long seed = 0; seed < HISTORIES; seed++) {
      History history = histories.apply(seed);
      if (history.calls().stream().noneMatch(call -> call.outcome() == Call.Outcome.OK)) {
        continue; // Its verdict is unknown, and has no proof.
      }
      for (IsolationLevel level : IsolationLevel.values()) {
        Verdict verdict = new TransactionChecker(level).check(history, Budget.DEFAULT);
        ProofVerifier.Answer answer = verify(verdict.findings().proof().witness(), history);
        assertThat(answer.accepted())
            .as(
                "seed %d, %s: %s\n%s\n%s",
                seed, level.word(), answer.reason(), verdict.reason(), history.events())
            .isTrue();
        assertThat(answer.reason()).startsWith(verdict.status().word());
      }
    }
  }

  private static ProofVerifier.Answer verify(Map<String, Object> witness, History history) {
    byte[] json = JSON.writeValueAsBytes(witness);
    return new TransactionVerifier(JSON.readValue(json, TransactionWitness.class)).verify(history);
  }

  /** Changes a proof and returns whether it is still accepted. */
  private static boolean accepts(ObjectNode witness, History history) throws IOException {
    return new TransactionVerifier(JSON.treeToValue(witness, TransactionWitness.class))
        .verify(history)
        .accepted();
  }

  private static ObjectNode witness(History history, IsolationLevel level) {
    Verdict verdict = new TransactionChecker(level).check(history, Budget.DEFAULT);
    return JSON.valueToTree(verdict.findings().proof().witness());
  }

  private static History story(String... lines) {
    List<Event> events = new ArrayList<>();
    for (String line : lines) {
      String[] words = line.split(" ", 3);
      List<Object> operations = new ArrayList<>();
      for (String each : words[2].split(" ", -1)) {
        String[] parts = each.split(":", -1);
        Object value = parts.length < 3 ? null : Long.valueOf(parts[2]);
        if (parts[0].equals("r") && parts.length == 3) {
          value = parts[2].chars().mapToObj(TransactionVerifierTests::element).toList();
        }
        operations.add(Arrays.asList(parts[0], parts[1], value));
      }
      EventType type = EventType.valueOf(words[1].toUpperCase(Locale.ROOT));
      events.add(
          new Event(
              events.size(),
              0,
              Integer.parseInt(words[0]),
              type,
              new Operation("txn", null, operations),
              null,
              null));
    }
    return new History(events);
  }

  /** Returns an element of a list that was read; 0 stands for null. */
  private static Long element(int digit) {
    return digit == '0' ? null : Long.valueOf(digit - '0');
  }

  @Test
  void a_null_in_a_list_is_a_garbage_read() {
    for (String read : List.of("0", "10", "02", "120", "00")) {
      History history =
          story(
              "0 invoke append:x:1 append:x:2",
              "0 ok append:x:1 append:x:2",
              "1 invoke r:x",
              "1 ok r:x:12",
              "2 invoke r:x",
              "2 ok r:x:" + read);
      Verdict verdict =
          new TransactionChecker(IsolationLevel.READ_UNCOMMITTED).check(history, Budget.DEFAULT);
      assertThat(verdict.reason()).as(read).contains("A read null from x, which nobody wrote");
      ProofVerifier.Answer answer = verify(verdict.findings().proof().witness(), history);
      assertThat(answer.accepted()).as(read + ": " + answer.reason()).isTrue();
    }
  }

  /** Three transactions, one after the other; the last one reads what the others appended. */
  private static final History SERIAL =
      story(
          "0 invoke append:x:1",
          "0 ok append:x:1",
          "1 invoke r:x append:x:2",
          "1 ok r:x:1 append:x:2",
          "2 invoke r:x",
          "2 ok r:x:12",
          "3 invoke append:x:3",
          "3 fail append:x:3");

  private static final History WRITE_SKEW =
      story(
          "0 invoke r:x append:y:1",
          "1 invoke r:y append:x:1",
          "0 ok r:x append:y:1",
          "1 ok r:y append:x:1",
          "2 invoke r:x r:y",
          "2 ok r:x:1 r:y:1");

  @Test
  void refuses_damaged_orders() throws IOException {
    IsolationLevel level = IsolationLevel.STRICT_SERIALIZABLE;
    assertThat(accepts(witness(SERIAL, level), SERIAL)).isTrue();
    for (String order :
        List.of("2,0,4", "0,4,2", "0,2", "0,2,4,4", "0,2,4,6", "0,2,4,5", "0,2,4,99", "")) {
      ObjectNode damaged = witness(SERIAL, level);
      ArrayNode places = ((ObjectNode) damaged.get("holds").get(0)).putArray("order");
      Arrays.stream(order.split(",", -1))
          .filter(place -> !place.isEmpty())
          .forEach(place -> places.add(Integer.parseInt(place)));
      assertThat(accepts(damaged, SERIAL)).as(order).isFalse();
    }
    ObjectNode other = witness(SERIAL, IsolationLevel.SNAPSHOT_ISOLATION);
    assertThat(accepts(other, SERIAL)).isTrue();
    assertThat(accepts(other.put("level", "serializable"), SERIAL)).isFalse();
    assertThat(accepts(witness(SERIAL, level).put("verdict", "invalid"), SERIAL)).isFalse();
    assertThat(accepts(witness(SERIAL, level).put("level", "perfect"), SERIAL)).isFalse();
  }

  @Test
  void refuses_damaged_cycles() throws IOException {
    IsolationLevel level = IsolationLevel.SERIALIZABLE;
    assertThat(accepts(witness(WRITE_SKEW, level), WRITE_SKEW)).isTrue();
    List<Consumer<ObjectNode>> damages =
        List.of(
            refuted -> refuted.put("level", "snapshot-isolation"),
            refuted -> refuted.put("level", "read-committed"),
            refuted -> ((ArrayNode) refuted.get("cycles").get(0)).remove(0),
            refuted -> refuted.putArray("cycles"),
            refuted -> step(refuted).put("from", 4),
            refuted -> step(refuted).put("key", "z"),
            refuted -> step(refuted).put("kind", "wr"),
            refuted -> step(refuted).put("kind", "ww"),
            refuted -> step(refuted).put("kind", "realtime"),
            refuted -> step(refuted).put("kind", "session"),
            refuted -> step(refuted).put("kind", "because"),
            refuted -> step(refuted).putArray("assumed").add(0).add(1),
            refuted -> {
              refuted.remove("cycles");
              refuted.put("type", "G1a").put("key", "x").put("value", 1);
              refuted.putArray("transactions").add(4).add(1);
            });
    for (int i = 0; i < damages.size(); i++) {
      ObjectNode damaged = witness(WRITE_SKEW, level);
      damages.get(i).accept((ObjectNode) damaged.get("refuted"));
      assertThat(accepts(damaged, WRITE_SKEW)).as("damage %d", i).isFalse();
    }
  }

  private static ObjectNode step(ObjectNode refuted) {
    return (ObjectNode) refuted.get("cycles").get(0).get(0);
  }
}
