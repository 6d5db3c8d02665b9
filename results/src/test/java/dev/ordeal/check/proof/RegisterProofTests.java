package dev.ordeal.check.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Passes made-up proofs about registers to the verifier. */
class RegisterProofTests {
  private static final ObjectMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .enable(DeserializationFeature.USE_LONG_FOR_INTS)
          .build();

  /** Returns a history of transactions that ended one after the other, each with its answer. */
  private static History serial(String... transactions) throws JacksonException {
    List<Event> events = new ArrayList<>();
    for (String transaction : transactions) {
      Object operations = JSON.readValue(transaction.replace('\'', '"'), Object.class);
      for (EventType type : List.of(EventType.INVOKE, EventType.OK)) {
        Operation operation = new Operation("txn", null, operations);
        events.add(new Event(events.size(), 0, 0, type, operation, null, null));
      }
    }
    return new History(events);
  }

  private static ProofVerifier.Answer verify(History history, String witness)
      throws JacksonException {
    String json = witness.replace('\'', '"');
    return new TransactionVerifier(JSON.readValue(json, TransactionWitness.class)).verify(history);
  }

  private static String invalid(String level, String refuted) {
    return "{'verdict':'invalid','level':'%s','holds':[],'refuted':{'level':'%s',%s}}"
        .formatted(level, level, refuted);
  }

  @Test
  void who_reads_its_own_write_need_not_come_before_what_it_read() throws JacksonException {
    History history = serial("[['w','x',1]]", "[['r','x',1],['w','x',2],['r','x',2]]");
    String cycle =
        "'cycles':[[{'from':0,'to':2,'kind':'wr','key':'x'},"
            + "{'from':2,'to':0,'kind':'ww','key':'x','shown':2}]]";
    assertThat(verify(history, invalid("read-atomic", cycle)).accepted()).isFalse();
  }

  @Test
  void a_register_can_hold_a_list() throws JacksonException {
    History history = serial("[['w','x',[1,2]]]", "[['r','x',[1,2]]]");
    String valid =
        "{'verdict':'valid','level':'serializable',"
            + "'holds':[{'level':'serializable','order':[0,2]}]}";
    assertThat(verify(history, valid).accepted()).isTrue();
    String garbage = "'type':'garbage-read','key':'x','value':1,'transactions':[2]";
    assertThat(verify(history, invalid("serializable", garbage)).accepted()).isFalse();
  }

  @Test
  void a_list_in_a_register_can_hold_an_element_twice() throws JacksonException {
    History history = serial("[['w','x',[1,1]]]", "[['r','x',[1,1]]]");
    String twice = "'type':'duplicate-elements','key':'x','value':1,'transactions':[2]";
    assertThat(verify(history, invalid("serializable", twice)).accepted()).isFalse();
  }

  @Test
  void a_value_that_was_written_twice_does_not_tell_whose_write_was_read() throws JacksonException {
    History history =
        serial("[['w','x',1]]", "[['r','x',1],['w','y',2]]", "[['r','y',2],['w','x',1]]");
    String cycle =
        "'cycles':[[{'from':4,'to':2,'kind':'wr','key':'x'},"
            + "{'from':2,'to':4,'kind':'wr','key':'y'}]]";
    assertThat(verify(history, invalid("serializable", cycle)).accepted()).isFalse();
  }
}
