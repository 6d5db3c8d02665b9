package dev.ordeal.recovery.overlaps;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.Resender;
import dev.ordeal.recovery.overlaps.Harm.Kind;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each case lists the answers of a run: first the copy's, and then those of the tests. The copy is
 * one of the first request, and is held at its first call.
 */
class HarmRuleTests {
  private static final String FAILS = "the tests fail";

  private record To(String service, int port, boolean isFirst) implements CallTaps.Handle {
    @Override
    public void detachClient() {}

    @Override
    public void end() {}
  }

  private final CallNames names = new CallNames();
  private final List<Order> orders = new ArrayList<>();
  private List<String> requests = List.of();
  private List<TestRequest> usual = List.of();
  private OverlapMap map = new OverlapMap(List.of(), Optional.empty());
  private Order plain = new Order("not sent", List.of());
  private int until;
  private boolean sharesConnection;

  /** Sets the requests, each as its method, its path, and perhaps a body. */
  private void tests(String... all) {
    requests = List.of(all);
  }

  /** Sets the answers without a copy. A question mark stands for a value that each run has anew. */
  private void usually(String... answers) {
    List<RecordedRun> runs =
        Stream.of("71", "72")
            .map(id -> record(Stream.of(answers).map(each -> each.replace("?", id)).toList()))
            .toList();
    usual = TestRequest.in(runs.get(1));
    map = OverlapMap.of(runs.get(0), runs.get(1), TrafficMode.REQUESTS, sequels(), 1);
    plain =
        new Order(
            "not sent",
            runs.stream()
                .map(run ->
                    RunAnswers.of(
                        run, TestRequest.in(run), Optional.empty(), Optional.empty(), usual))
                .toList());
  }

  private Map<Call.Request, List<Call.Request>> sequels() {
    List<Call.Request> all = usual.stream().map(TestRequest::name).toList();
    return all.stream()
        .collect(
            Collectors.toMap(name -> name, name -> all.subList(all.indexOf(name), all.size())));
  }

  private void alone(String... answers) {
    orders.add(new Order("alone", List.of(run(answers))));
  }

  private Optional<Harm> overlapping(String... answers) {
    WalkStep.Overlap step =
        new WalkStep.Overlap(
            map.entries().get(0).calls().get(0), map.entries().get(until).name(), false);
    return new HarmRule(
            new Overlapped(step, run(answers), 0, Optional.empty(), sharesConnection, ""),
            map,
            plain,
            plain.varying())
        .judge(orders);
  }

  private Optional<Kind> harmOf(String... answers) {
    return overlapping(answers).map(Harm::kind);
  }

  private RunAnswers run(String... answers) {
    List<String> all = List.of(answers);
    RecordedRun run = record(all.stream().skip(1).filter(each -> !each.equals(FAILS)).toList());
    TestRequest original = TestRequest.in(run).get(0);
    Resender sender = sender();
    try {
      sender.open(run);
    } catch (EnvironmentException e) {
      throw new AssertionError(e);
    }
    Exchange copy = run.resend(original.first(), sender);
    call(run);
    copy.answered(http(answers[0]));
    return RunAnswers.of(
        run,
        TestRequest.in(run),
        Optional.of(new RunAnswers.SentCopy(original, copy)),
        Optional.of(FAILS).filter(all::contains),
        usual);
  }

  private static Resender sender() {
    Resender sender =
        new Resender(services ->
            new RequestSender() {
              @Override
              public Optional<Sent> send(
                  String service, int port, byte[] request, CallTaps.Observer observer) {
                return Optional.of(() -> {});
              }

              @Override
              public void close() {}
            });
    sender.setMode(TrafficMode.REQUESTS);
    return sender;
  }

  private RecordedRun record(List<String> answers) {
    RecordedRun run = new RecordedRun(names, Optional.empty(), () -> 0);
    for (int i = 0; i < answers.size(); i++) {
      CallTaps.Observer exchange = begin(run, requests.get(i));
      call(run);
      exchange.answered(http(answers.get(i)));
    }
    return run;
  }

  private static CallTaps.Observer begin(RecordedRun run, String request) {
    String[] words = (request + " ").split(" ", 3);
    byte[] bytes =
        "%s %s HTTP/1.1\r\nContent-Length: %s\r\n\r\n%s"
            .formatted(words[0], words[1], words[2].strip().length(), words[2].strip())
            .getBytes(ISO_8859_1);
    CallTaps.Observer exchange =
        run.heard(new To("web", 80, true), Optional.empty(), bytes).observer();
    exchange.sent(bytes);
    return exchange;
  }

  private static void call(RecordedRun run) {
    run.heard(
            new To("db", 5432, false),
            Optional.of("web"),
            "select * from notes".getBytes(ISO_8859_1))
        .observer()
        .answered(new byte[0]);
  }

  /** Returns an answer from its status and its body, or from a redirect and its target. */
  private static byte[] http(String answer) {
    String rest = answer.substring(3).strip();
    return "HTTP/1.1 %s OK\r\n%s"
        .formatted(
            answer.substring(0, 3),
            answer.startsWith("3")
                ? "Location: " + rest + "\r\nContent-Length: 0\r\n\r\n"
                : "Content-Length: " + rest.length() + "\r\n\r\n" + rest.replace('\'', '"'))
        .getBytes(ISO_8859_1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "201 {'id': ?}            | 409",
        "200 {'result': ?}        | 200 {'error': {'code': 7}}",
        "200 {'data': {'id': ?}} | 200 {'data': null, 'errors': [{'message': 'taken'}]}",
        "200 {'ok': true}         | 200 {'ok': false}",
        "200 {'errno': 0}         | 200 {'errno': 740}",
        "200 {'code': 0, 'msg': 'ok'} | 200 {'code': 1001, 'msg': 'taken'}",
        "302 /groups/?            | 200 <form>The name is taken</form>",
        "302 /groups/?            | 302 /groups/new"
      })
  void a_duplicate_that_is_otherwise_refused_is_harm(String success, String refusal) {
    tests("POST /groups");
    usually(success);
    alone(success.replace("?", "1"), refusal, FAILS);
    alone(refusal, success.replace("?", "2"));

    assertThat(harmOf(success.replace("?", "3"), success.replace("?", "4")))
        .contains(Kind.ACCEPTED_TWICE);
    assertThat(harmOf("422 {'error': 'other words'}", success.replace("?", "5"))).isEmpty();
    assertThat(harmOf("500", success.replace("?", "6"))).contains(Kind.SERVER_ERROR);
  }

  @Test
  void a_duplicate_that_is_otherwise_merged_is_harm_but_another_status_is_not() {
    tests("POST /tags");
    usually("201 {'id': ?}");
    alone("201 {'id': 1}", "200 {'id': 1}");
    alone("200 {'id': 2}", "201 {'id': 2}");

    assertThat(harmOf("201 {'id': 3}", "201 {'id': 4}")).contains(Kind.ACCEPTED_TWICE);
    assertThat(harmOf("201 {'id': 5}", "201 {'id': 5}")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE /notes/1",
        "POST /logout",
        "POST /rpc {\"method\": \"host.delete\", \"params\": [1]}"
      })
  void two_deletions_may_both_succeed(String request) {
    tests(request);
    usually("200");
    alone("200", "404", FAILS);
    alone("404", "200");

    assertThat(harmOf("200", "200")).isEmpty();
  }

  @Test
  void a_lost_update_is_harm_but_an_honest_conflict_or_a_late_read_is_not() {
    tests("POST /like", "GET /note");
    usually("200 {'likes': 1}", "200 {'likes': 1, 'id': ?}");
    alone("200 {'likes': 1}", "200 {'likes': 2}", "200 {'likes': 2, 'id': 1}", FAILS);
    alone("200 {'likes': 2}", "200 {'likes': 1}", "200 {'likes': 2, 'id': 2}", FAILS);

    assertThat(overlapping("200 {'likes': 1}", "200 {'likes': 1}", "200 {'likes': 1, 'id': 3}"))
        .map(Harm::kind)
        .contains(Kind.LOST_UPDATE);
    assertThat(harmOf("409", "200 {'likes': 1}", "200 {'likes': 1, 'id': 4}")).isEmpty();
    assertThat(harmOf("200 {'likes': 1}", "409", "200 {'likes': 1, 'id': 5}", FAILS)).isEmpty();
    assertThat(harmOf("200 {'likes': 2}", "200 {'likes': 2}", "200 {'likes': 2, 'id': 6}", FAILS))
        .isEmpty();
  }

  @Test
  void a_copy_that_was_refused_has_lost_no_update() {
    tests("POST /comments", "GET /usage");
    usually("201 {'id': ?}", "200 {'requests': 1, 'comments': 1}");
    alone("201 {'id': 1}", "201 {'id': 2}", "200 {'requests': 2, 'comments': 2}");
    String counted = "200 {'requests': 2, 'comments': 1}";

    assertThat(harmOf("409", "201 {'id': 3}", counted)).isEmpty();
    assertThat(harmOf("201 {'id': 4}", "201 {'id': 5}", counted)).contains(Kind.LOST_UPDATE);
  }

  @Test
  void later_answers_tell_a_write_that_is_done_twice_from_one_that_is_lost() {
    tests("POST /members", "GET /members");
    usually("204", "200 [{'id': ?}]");
    alone("204", "204", "200 [{'id': 1}]");

    assertThat(harmOf("204", "204", "200 [{'id': 2}, {'id': 3}]")).contains(Kind.ACCEPTED_TWICE);
    assertThat(harmOf("204", "204", "200 []")).contains(Kind.LOST_UPDATE);
    assertThat(harmOf("204", "204", "302 /login")).contains(Kind.LOST_UPDATE);
  }

  @Test
  void old_data_after_a_write_is_harm_and_its_value_is_not_quoted() {
    tests("GET /note", "PUT /note {\"text\": \"a new secret\"}", "GET /note");
    until = 1;
    String old = "200 {'text': 'an old secret', 'at': '10:01'}";
    String fresh = "200 {'text': 'a new secret', 'at': '10:01'}";
    usually(old, "200", fresh);
    alone(old, old, "200", fresh);
    alone(fresh, old, "200", fresh);

    Harm harm = overlapping(old, old, "200", old, FAILS).orElseThrow();

    assertThat(harm.kind()).isEqualTo(Kind.OLD_DATA);
    assertThat(harm.toString()).doesNotContain("secret");
    assertThat(harmOf("200 {'text': 'a mix'}", old, "200", fresh.replace("10:01", "10:02")))
        .isEmpty();
    assertThat(harmOf("404", old, "200", fresh)).isEmpty();
    assertThat(harmOf(old, old, "200", "429", FAILS)).isEmpty();
  }

  @Test
  void a_server_error_is_no_harm_if_an_order_gives_it_or_if_the_held_reply_has_blocked_its_call() {
    tests("POST /groups");
    usually("201");
    alone("201", "409", FAILS);
    alone("409", "201");
    sharesConnection = true;
    assertThat(harmOf("201", "500", FAILS)).isEmpty();

    sharesConnection = false;
    alone("500", "201");
    assertThat(harmOf("500", "201")).isEmpty();
  }

  @Test
  void a_read_that_the_tests_repeat_counts_by_its_last_answer() {
    tests("POST /jobs", "GET /job", "GET /job");
    usually("201", "200 {'done': false}", "200 {'done': true}");
    alone("201", "201", "200 {'done': false}", "200 {'done': true}");

    assertThat(map.entries()).hasSize(2);
    assertThat(harmOf("201", "201", "200 {'done': true}")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "nonce, 409, true",
    "csrf_token, 403, true",
    "csrf_token, 409, false",
    "name, 403, false"
  })
  void a_token_of_one_request_can_explain_its_refusal(
      String field, String status, boolean explains) {
    tests("POST /a " + field + "=abcdef12");
    usually("200");

    assertThat(
            run(status, "200")
                .refusalOfOneTwin(map.entries().get(0).name())
                .map(map.entries().get(0).token()::explains))
        .contains(explains);
  }

  @Test
  void tests_may_send_several_requests_at_once_but_must_send_them_in_http() {
    RecordedRun parallel = new RecordedRun(names, Optional.empty(), () -> 0);
    List<CallTaps.Observer> both = List.of(begin(parallel, "PUT /a"), begin(parallel, "PUT /b"));
    call(parallel);
    both.forEach(each -> each.answered(http("200")));
    usual = TestRequest.in(parallel);
    RecordedRun encrypted = new RecordedRun(names, Optional.empty(), () -> 0);
    encrypted.heard(new To("web", 443, true), Optional.empty(), new byte[] {0x16, 3, 1});

    assertThat(
            OverlapOrder.of(OverlapMap.of(parallel, parallel, TrafficMode.REQUESTS, sequels(), 1)))
        .hasSize(1);
    assertThat(OverlapMap.of(encrypted, encrypted, TrafficMode.REQUESTS, Map.of(), 1).remark())
        .get()
        .asString()
        .contains("plain HTTP");
  }

  @Test
  void a_request_without_a_flow_gets_no_copy_and_each_step_reads_back() {
    tests("PUT /note", "GET /note", "DELETE /note");
    RecordedRun run = record(List.of("200", "200", "200"));
    usual = TestRequest.in(run);
    Map<Call.Request, List<Call.Request>> sequels = new HashMap<>(sequels());
    List<WalkStep.Overlap> all =
        OverlapOrder.of(OverlapMap.of(run, run, TrafficMode.REQUESTS, sequels, 1));
    sequels.remove(usual.getFirst().name());
    OverlapMap fewer = OverlapMap.of(run, run, TrafficMode.REQUESTS, sequels, 1);

    assertThat(fewer.remark())
        .contains("Ordeal sends no copy of 1 request, since it has no flow for that");
    assertThat(OverlapOrder.of(fewer))
        .filteredOn(step -> !step.isTwin())
        .extracting(StepText::of)
        .containsExactly(
            "overlap \"SELECT notes\" #1 from web to db in \"GET /note\" #1, until \"DELETE /note\" #1");
    assertThat(all)
        .hasSize(4)
        .allMatch(step -> StepText.read(StepText.of(step), List.of()).equals(step));
    WalkStep late =
        new WalkStep.Overlap(all.get(0).call(), new Call.Request("DELETE /note", 1), true);
    assertThat(StepText.read(StepText.of(late), List.of())).isEqualTo(late);
    assertThatThrownBy(() -> StepText.read("overlap \"SELECT notes\" from web to db", List.of()))
        .hasMessageContaining("expected a line such as 'overlap");
  }
}
