package dev.ordeal.recovery.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.recovery.TrafficClock;
import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.Resender;
import dev.ordeal.recovery.flows.Client;
import dev.ordeal.recovery.flows.DirectClient;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.FlowTrials;
import dev.ordeal.recovery.flows.Flows;
import dev.ordeal.recovery.flows.Learner;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.runner.cells.TrafficMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Finds what can be repeated of the tests of a small shop. */
class TrafficCheckTests {
  private final CallNames names = new CallNames();
  private final Shop shop = new Shop();
  private final Resender sender = new Resender(services -> shop);
  private final Users users = new Users(1);
  private final Client client = new DirectClient(sender);
  private final TrafficCheck check =
      new TrafficCheck(
          users,
          client,
          request -> new SentRequest(request, sender, new StoppedClock()),
          sent -> sent.reply().join());

  private record StoppedClock() implements TrafficClock {
    @Override
    public long now() {
      return 0;
    }

    @Override
    public void after(long nanos, Runnable task) {}
  }

  private record To(String service, int port) implements CallTaps.Handle {
    @Override
    public boolean isFirst() {
      return true;
    }

    @Override
    public void detachClient() {}

    @Override
    public void end() {}
  }

  private static final class Shop implements RequestSender {
    private final Set<String> items = new HashSet<>();
    private final Set<String> tokens = new HashSet<>();
    private final List<String> page = new ArrayList<>(List.of("Welcome", "Help", "About"));
    private int piece = Integer.MAX_VALUE;
    private int logged = 1;
    private int starts;
    private int allowed = Integer.MAX_VALUE;

    private String answer(String line) {
      String id = line.replaceAll("\\D", "");
      if (allowed-- <= 0) {
        return "429 slow down";
      }
      return switch (line.replaceAll("\\d", "")) {
        case "PUT /items/" -> {
          items.add(id);
          yield "200 stored";
        }
        case "DELETE /items/" -> items.remove(id) ? "200 deleted" : "404 no";
        case "GET /items/" -> items.contains(id) ? "200 item " + id : "404 no";
        case "GET /items" -> "200 all " + items;
        case "GET /page" -> "200 " + page.stream().map(title -> "{title: " + title + "}").toList();
        case "POST /page/" -> {
          page.add(0, "item " + id);
          page.remove(3);
          yield "200 added";
        }
        case "GET /log" -> "200 " + "entry ".repeat(logged) + "end";
        case "GET /info" -> "200 start " + starts;
        case "POST /redeem/" -> tokens.remove(id) ? "200 result fine" : "200 error used";
        default -> throw new IllegalArgumentException(line);
      };
    }

    @Override
    public Optional<Sent> send(
        String service, int port, byte[] request, CallTaps.Observer observer) {
      String answer = answer(new String(request, ISO_8859_1).replaceAll("(?s) HTTP/.*", ""));
      byte[] bytes =
          "HTTP/1.1 %.3s OK\r\nContent-Length: %s\r\n\r\n%s"
              .formatted(answer, answer.length() - 4, answer.substring(4))
              .getBytes(ISO_8859_1);
      for (long from = 0; from < bytes.length; from += piece) {
        observer.answered(
            Arrays.copyOfRange(bytes, (int) from, (int) Math.min(bytes.length, from + piece)));
      }
      return Optional.of(() -> {});
    }

    @Override
    public void close() {}
  }

  private RecordedRun run(int id, String... lines) {
    RecordedRun run = new RecordedRun(names, Optional.empty(), () -> 0);
    for (String line : lines) {
      byte[] request = (line.replace("ID", "" + id) + " HTTP/1.1\r\n\r\n").getBytes(ISO_8859_1);
      CallTaps.Observer exchange =
          run.heard(new To("web", 80), Optional.empty(), request).observer();
      exchange.sent(request);
      shop.send("web", 80, request, exchange);
    }
    names.endLearning();
    sender.setMode(TrafficMode.REQUESTS);
    assertThatCode(() -> sender.open(run)).doesNotThrowAnyException();
    return run;
  }

  private Flows flows(TrafficMode mode, String... lines) {
    Learner learner = new Learner(run(11, lines), run(22, lines));
    sender.setMode(mode);
    FlowTrials trials = new FlowTrials(learner, users, client);
    return mode == TrafficMode.READS ? trials.reads() : trials.all();
  }

  private List<String> repeated(TrafficMode mode, String... lines) {
    return check.measure(flows(mode, lines)).stream()
        .flatMap(Load::steps)
        .map(step -> step.name().words())
        .toList();
  }

  @Test
  void a_one_time_token_is_left_out_although_its_error_has_the_status_200() {
    shop.tokens.addAll(List.of("11", "22"));
    assertThat(repeated(TrafficMode.REQUESTS, "POST /redeem/ID", "PUT /items/ID", "GET /items/ID"))
        .containsExactly("PUT /items/*", "GET /items/*");
  }

  @Test
  void each_user_reads_and_deletes_only_its_own_record() {
    shop.items.add("7");
    assertThat(repeated(TrafficMode.REQUESTS, "PUT /items/ID", "GET /items/ID", "DELETE /items/ID"))
        .containsExactly("PUT /items/*", "GET /items/*", "DELETE /items/*");
    assertThat(shop.items).contains("7");
  }

  @Test
  void the_mode_reads_sends_no_write() {
    assertThat(repeated(TrafficMode.READS, "PUT /items/ID", "GET /items/ID"))
        .containsExactly("GET /items/*");
    assertThat(shop.items).containsOnly("11", "22");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REQUESTS")
  void no_other_mode_lets_anybody_send_a_write(TrafficMode mode) {
    Exchange write = run(11, "PUT /items/ID").requests().get(0);
    shop.items.clear();
    sender.setMode(mode);

    assertThat(check.send(write).answer()).isEmpty();
    assertThat(shop.items).isEmpty();
  }

  @Test
  void a_rate_limit_lowers_the_load_to_the_least() {
    Flows candidates = flows(TrafficMode.REQUESTS, "GET /info");
    assertThat(check.measure(candidates).orElseThrow().width()).isEqualTo(32);

    shop.allowed = 10;
    Load load = check.measure(candidates).orElseThrow();

    assertThat(load.width()).isOne();
    assertThat(load.perSecond()).isEqualTo(Load.LEAST_RATE);
  }

  @Test
  void an_earlier_read_misses_what_its_run_has_written_and_nothing_else() {
    String[] lines = {"PUT /items/ID", "GET /items/ID", "GET /items", "GET /info"};
    List<EarlierRead> reads = EarlierRead.of(run(11, lines), run(22, lines));
    shop.starts++;
    assertThat(losses(reads, false)).isEmpty();

    shop.items.remove("11");

    assertThat(losses(reads, false))
        .containsExactlyInAnyOrder(
            "GET /items/* got status 200 before the fault, and gets 404 now",
            "GET /items lacks values that it had before the fault");
    shop.allowed = 0;
    assertThat(losses(reads, false)).isEmpty();
  }

  @Test
  void a_page_that_the_traffic_has_filled_is_usual_and_has_lost_nothing() {
    RecordedRun earlier = run(11, "POST /page/ID", "GET /page");
    RecordedRun later = run(22, "POST /page/ID", "GET /page");
    List<Flow> requests =
        new FlowTrials(new Learner(earlier, later), users, client).all().forTraffic();

    for (int round = 0; round < 5; round++) {
      assertThat(check.usual(requests))
          .singleElement()
          .satisfies(flow -> assertThat(flow.steps()).hasSize(2));
    }
    assertThat(losses(EarlierRead.of(earlier, later), true)).isEmpty();

    shop.page.clear();

    assertThat(losses(EarlierRead.of(earlier, later), true)).hasSize(1);
  }

  @Test
  void an_answer_stays_usual_when_it_grows_past_what_is_read() {
    List<Flow> requests = flows(TrafficMode.READS, "GET /log").recordedReads();
    shop.logged = Answer.MOST_BYTES / 5;
    shop.piece = 1 << 14;

    assertThat(check.usual(requests)).hasSize(1);
  }

  private List<String> losses(List<EarlierRead> reads, boolean hasWrites) {
    return reads.stream()
        .flatMap(read -> read.lossIn(check.send(read.recorded()), hasWrites).stream())
        .toList();
  }
}
