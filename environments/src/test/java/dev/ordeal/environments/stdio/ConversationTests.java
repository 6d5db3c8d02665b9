package dev.ordeal.environments.stdio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.environments.SentMessage;
import dev.ordeal.harness.target.MessageProgram;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConversationTests {
  private static final Map<String, Object> WRITE =
      MessageProgram.fields("type", "write", "key", 7L, "value", 3L);

  private final Conversation conversation = new Conversation();

  private void sent(long id, String from, String to, Object... body) {
    conversation.sent(id, new Message(from, to, MessageProgram.fields(body)), id);
  }

  @BeforeEach
  void talk() {
    conversation.begin();
    sent(1, "n1", "lin-kv", "type", "read", "key", "all", "msg_id", 4L);
    sent(2, "n2", "lin-kv", "type", "read", "key", 8L, "msg_id", 4L);
    sent(3, "lin-kv", "n1", "type", "read_ok", "value", Map.of("7", 1L), "in_reply_to", 4L);
    sent(4, "lin-kv", "n2", "type", "read_ok", "value", 3L, "in_reply_to", 4L);
    sent(5, "n1", "n2", "type", "tell", "numbers", List.of(7L, 9L));
    conversation.received(1, 10);
    conversation.received(1, 20);
  }

  @Test
  void finds_the_messages_about_a_key_with_their_requests_and_replies() {
    assertThat(conversation.about(List.of(WRITE)))
        .extracting(each -> each.text().label(), SentMessage::receivedNanos)
        .containsExactly(
            tuple("read all", 10L),
            tuple("read_ok {7:1}", SentMessage.NEVER),
            tuple("tell [7,9]", SentMessage.NEVER));
  }

  @Test
  void finds_all_messages_if_a_request_names_nothing() {
    assertThat(conversation.about(List.of(Map.of("type", "read")))).hasSize(5);
  }
}
