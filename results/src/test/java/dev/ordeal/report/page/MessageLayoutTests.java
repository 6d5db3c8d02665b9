package dev.ordeal.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageLayoutTests {
  private static final String VERDICT =
      """
      {"verdict":"invalid","reason":"Stale read.",
       "involved":[{"role":"newer write","process":1,"f":"write","key":"k","value":2,"type":"ok",
         "call":0,"return":1,"callTime":1000000,"returnTime":5000000,"node":"n1"}],
       "counterexample":{"key":"k","words":"","unplaced":{"process":2,"f":"read","key":"k",
         "value":null,"result":1,"type":"ok","call":2,"return":3,"callTime":700000000,
         "returnTime":705000000,"node":"n3"}}}
      """;

  private static final String MESSAGES =
      """
      {"operations":[0,2],"messages":[
       {"from":"n1","to":"n2","sent":2000000,"received":3000000,"label":"accept <2>","details":"all"},
       {"from":"n1","to":"n3","sent":2000000,"received":null,"label":"accept <2>","details":"all"}]}
      """;

  @TempDir private Path directory;

  private ReportData run(String messages) throws IOException {
    RunDirectory run = new RunStore(directory).create("messages", Instant.EPOCH);
    run.write(run.verdict(), VERDICT);
    run.write(run.messages(), messages);
    return ReportData.read(run);
  }

  @Test
  void arranges_nodes_from_left_to_right_and_time_from_top_to_bottom() throws IOException {
    MessageDiagram diagram = MessageLayout.of(run(MESSAGES));

    assertThat(diagram.lanes())
        .extracting(MessageDiagram.Lane::node)
        .containsExactly("n1", "n2", "n3");
    assertThat(diagram.lanes()).extracting(MessageDiagram.Lane::x).isSorted();
    assertThat(diagram.ticks())
        .extracting(MessageDiagram.Tick::label)
        .containsExactly("0.001 s", "0.002 s", "0.003 s", "0.005 s", "0.700 s", "0.705 s");
    assertThat(diagram.ticks()).extracting(MessageDiagram.Tick::y).isSorted();
    assertThat(diagram.pauses()).extracting(MessageDiagram.Tick::label).containsExactly("695 ms");
    assertThat(diagram.arrows())
        .extracting(MessageDiagram.Arrow::label)
        .containsExactly("accept <2>", "✗");
    assertThat(diagram.arrows().get(0).y2()).isGreaterThan(diagram.arrows().get(0).y1());
    assertThat(diagram.calls())
        .extracting(MessageDiagram.CallBar::tone)
        .containsExactly("error", "ok");
  }

  /** Simulated nodes often send several messages at once, which arrive together. */
  @Test
  void no_label_covers_another() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 50; round++) {
      StringJoiner messages = new StringJoiner(",", "{\"messages\":[", "]}");
      for (int i = 0; i < 20; i++) {
        int sent = 1 + random.nextInt(5);
        int from = random.nextInt(4);
        messages.add(
            "{\"from\":\"n%d\",\"to\":\"n%d\",\"sent\":%d000000,\"received\":%s,\"label\":\"%s\"}"
                .formatted(
                    1 + from,
                    1 + (from + 1 + random.nextInt(3)) % 4,
                    sent,
                    random.nextInt(4) == 0 ? "null" : (sent + random.nextInt(3)) + "000000",
                    "accept no-op".substring(random.nextInt(6))));
      }
      MessageDiagram diagram = MessageLayout.of(run(messages.toString()));

      List<Rectangle2D> labels = new ArrayList<>();
      for (MessageDiagram.Arrow arrow : diagram.arrows()) {
        labels.add(label(arrow.label(), arrow.labelX(), arrow.labelY(), arrow.leftwards()));
      }
      for (MessageDiagram.CallBar call : diagram.calls()) {
        double x = call.x() + MessageDiagram.BAR_WIDTH + 5;
        labels.add(label(call.label(), x, call.labelY(), true));
      }
      for (int i = 0; i < labels.size(); i++) {
        for (int j = 0; j < i; j++) {
          assertThat(labels.get(i).intersects(labels.get(j)))
              .as("round %d: %s and %s of %s", round, labels.get(i), labels.get(j), diagram)
              .isFalse();
        }
      }
    }
  }

  private static Rectangle2D label(String text, double x, double baseLine, boolean begins) {
    double width = text.length() * 6.7;
    return new Rectangle2D.Double(begins ? x : x - width, baseLine - 9, width, 11);
  }

  @Test
  void shows_nothing_without_messages_and_survives_odd_ones() throws IOException {
    assertThat(MessageLayout.of(run("{}"))).isNull();
    assertThat(MessageLayout.of(run("{\"messages\":[7,{}]}"))).isNotNull();
    assertThat(HtmlReport.page(Account.of(run("{\"messages\":[7,{}]}"))))
        .doesNotContain("could not be rendered:");
  }
}
