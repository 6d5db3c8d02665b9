package dev.ordeal.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.SentMessage;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.example.DemoTrial;
import dev.ordeal.harness.target.MessageText;
import dev.ordeal.harness.target.MessageText.Weight;
import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageStoryTests {
  @TempDir private Path store;

  private static SentMessage message(String route, long sent, long received, Weight weight) {
    return new SentMessage(
        route.substring(0, 1),
        route.substring(1),
        sent,
        received,
        new MessageText(route + sent, "", weight));
  }

  /** A read at node c from 50 to 90. */
  private static List<Call> read() {
    Operation read = new Operation("read", "k", null);
    return List.copyOf(
        new History(
                List.of(
                    new Event(0, 10, 0, EventType.INVOKE, read, "a", null),
                    new Event(1, 20, 0, EventType.OK, read, "a", null),
                    new Event(2, 50, 1, EventType.INVOKE, read, "c", null),
                    new Event(3, 90, 1, EventType.OK, read, "c", null)))
            .calls());
  }

  @Test
  void tells_only_what_could_influence_the_answers() {
    List<SentMessage> story =
        MessageStory.of(
            read(),
            List.of(
                message("ab", 5, 8, Weight.ESSENTIAL), // before the first operation
                message("ab", 12, 30, Weight.ESSENTIAL), // reaches c through b
                message("ab", 13, 70, Weight.ESSENTIAL), // too late for that
                message("bc", 40, 60, Weight.ESSENTIAL),
                message("bc", 41, 95, Weight.ESSENTIAL), // after the answer
                message(
                    "ba", 42, SentMessage.NEVER, Weight.ESSENTIAL), // lost, while b still mattered
                message("bc", 44, 61, Weight.OTHER),
                message("bc", 45, 62, Weight.ROUTINE), // b knows nothing of the read yet
                message("cb", 55, 65, Weight.ROUTINE),
                message("bc", 66, 80, Weight.ROUTINE)));

    assertThat(story)
        .extracting(each -> each.text().label())
        .containsExactly("ab12", "bc40", "ba42", "cb55", "bc66");
  }

  @Test
  @Tag("commands")
  void shows_how_a_new_leader_forgot_a_write() throws Exception {
    TrialResult result = DemoTrial.run(store);

    assertThat(result.run().messages())
        .content(UTF_8)
        .containsSubsequence("accept write 18", "promise: write 18", "accept no-op");
    assertThat(result.run().report()).content(UTF_8).contains("<h2>Messages</h2>");
    assertThat(result.trace()).as("recording changes nothing").isPresent();
  }
}
