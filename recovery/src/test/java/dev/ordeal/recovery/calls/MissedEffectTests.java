package dev.ordeal.recovery.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.CallFault;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MissedEffectTests {
  private static final String CONFIRMED = "{'saved': 1, 'failed': 0, 'text': 'v%s'}";
  private static final String SHOWN = "{'result': {'text': 'v%s', 'nonce': 'x%s'}}";

  private final UsualAnswers usual = new UsualAnswers();

  private static RecordedRun run(
      Optional<RecordedRun.Fault> fault, String toWrite, int status, String toRead) {
    return new MadeUpCalls(new RecordedRun(new CallNames(), fault, () -> 0))
        .exchange("POST /notes", 200, toWrite, "commit")
        .exchange("GET /notes", status, toRead)
        .run();
  }

  @BeforeEach
  void learn_from_two_runs() {
    for (int i = 1; i <= 2; i++) {
      usual.learn(run(Optional.empty(), CONFIRMED.formatted(i), 200, SHOWN.formatted(i, i)));
    }
  }

  private Optional<MissedEffect> afterFault(String toWrite, int status, String toRead) {
    return MissedEffect.in(
        run(
            Optional.of(new RecordedRun.Fault(CallFault.DROP_CALL, any -> true)),
            toWrite,
            status,
            toRead),
        usual);
  }

  private static boolean persists(Optional<MissedEffect> effect, int status, String... bodies) {
    for (String body : bodies) {
      effect.orElseThrow().add(Answer.of(MadeUpCalls.http(status, body)).orElseThrow());
    }
    return effect.orElseThrow().persists();
  }

  @Test
  void an_error_that_comes_with_200_is_honest() {
    assertThat(afterFault("{'error': 'no database'}", 404, "")).isEmpty();
    assertThat(afterFault("{'saved': 0, 'failed': 1, 'text': 'v3'}", 404, "")).isEmpty();
    assertThat(afterFault(CONFIRMED.formatted(3) + " Warning", 404, "")).isEmpty();
  }

  @Test
  void an_effect_is_missing_only_if_the_read_keeps_missing_it() {
    String confirmed = CONFIRMED.formatted(3);

    assertThat(persists(afterFault(confirmed, 404, "no n3"), 404, "no n3", "no n3")).isTrue();
    assertThat(persists(afterFault(confirmed, 404, "no n3"), 404, "no n3")).isFalse();
    assertThat(persists(afterFault(confirmed, 200, "[]"), 200, "[]", SHOWN.formatted(3, 3)))
        .isFalse();
    assertThat(persists(afterFault(confirmed, 200, "busy"), 200, "logged out", "logged out"))
        .isFalse();
  }

  @Test
  void an_old_value_is_missed_until_it_changes_whatever_a_nonce_does() {
    Optional<MissedEffect> effect = afterFault(CONFIRMED.formatted(3), 200, SHOWN.formatted(2, 3));

    assertThat(persists(effect, 200, SHOWN.formatted(2, 4), SHOWN.formatted(2, 5))).isTrue();
    assertThat(persists(effect, 200, SHOWN.formatted(3, 6), SHOWN.formatted(3, 7))).isFalse();
  }

  @Test
  void a_write_is_missed_only_if_the_read_lacks_what_was_written() {
    String confirmed = CONFIRMED.formatted(3);

    assertThat(afterFault(confirmed, 200, SHOWN.formatted(3, 3))).isEmpty();
    assertThat(afterFault(confirmed, 200, SHOWN.formatted(3, 3) + " retried")).isEmpty();
    assertThat(afterFault(confirmed, 200, SHOWN.formatted(2, 3)).orElseThrow().isEvident())
        .isTrue();
  }

  @Test
  void a_read_that_never_shows_the_write_is_no_evidence() {
    for (int i = 1; i <= 2; i++) {
      usual.learn(run(Optional.empty(), CONFIRMED.formatted(i), 200, SHOWN.formatted(7, 7)));
    }

    assertThat(
            afterFault(CONFIRMED.formatted(3), 200, SHOWN.formatted(7, 7))
                .orElseThrow()
                .isEvident())
        .isFalse();
  }

  @Test
  void an_answer_is_read_after_early_hints_and_through_brotli() {
    String packed =
        new String(
            HexFormat.of().parseHex("1b1a00f88d94a9e35b83dcb8d1a9b2b7982712688700"), ISO_8859_1);
    String hints =
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a.css>\r\n\r\n";
    String head =
        "HTTP/1.1 200 OK\r\nContent-Encoding: %s\r\nContent-Length: "
            + packed.length()
            + "\r\n\r\n";

    Answer answer =
        Answer.of(MadeUpCalls.bytes(hints + head.formatted("br") + packed)).orElseThrow();

    assertThat(answer)
        .isEqualTo(
            new Answer(
                200,
                answer.headers(),
                answer.body(),
                List.of("note", "7", "note", "7", "note", "7", "note", "7"),
                true,
                true));
    assertThat(Answer.isInterim(MadeUpCalls.bytes(hints))).isTrue();
    assertThat(Answer.of(MadeUpCalls.bytes(head.formatted("zstd") + packed)).orElseThrow().isRead())
        .isFalse();
  }

  @Test
  void the_head_of_an_answer_in_chunks_is_not_all_of_it() {
    String head = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\nExpires: 0\r\n\r\n";

    assertThat(Answer.isWhole(head)).isFalse();
    assertThat(Answer.isWhole(head + "0\r\n\r\n")).isTrue();
  }

  @Test
  void a_packed_answer_in_chunks_is_read() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(MadeUpCalls.bytes("saved note 7"));
    }
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.write(
        MadeUpCalls.bytes(
            "HTTP/1.1 201 \r\nContent-Encoding: gzip\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n"));
    all.write(packed.toByteArray(), 0, 5);
    all.write(MadeUpCalls.bytes("\r\n%x\r\n".formatted(packed.size() - 5)));
    all.write(packed.toByteArray(), 5, packed.size() - 5);
    all.write(MadeUpCalls.bytes("\r\n0\r\n\r\n"));

    Answer answer = Answer.of(all.toByteArray()).orElseThrow();

    assertThat(answer.tokens()).containsExactly("saved", "note", "7");
    assertThat(answer.isWhole()).isTrue();
  }
}
