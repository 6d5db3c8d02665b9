package dev.ordeal.recovery.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.recovery.OutcomeRule;
import dev.ordeal.recovery.WriteCount;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.Resender;
import dev.ordeal.recovery.flows.Client;
import dev.ordeal.recovery.flows.DirectClient;
import dev.ordeal.recovery.flows.FlowRun;
import dev.ordeal.recovery.flows.FlowTrials;
import dev.ordeal.recovery.flows.Flows;
import dev.ordeal.recovery.flows.Learner;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.TrafficMode;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads back the orders of small shops, whose answers change for harmless reasons too. */
class ConfirmedWritesTests {
  private static final long SECOND = 1_000_000_000L;
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final int ORDERS = 12;

  /** What is special about the answers of a sound shop. */
  enum Quirk {
    NONE,
    EXPIRES,
    SHOWS_NEWEST_OF_LIST,
    SHOWS_OLDEST_OF_LIST,
    SHOWS_SORTED_PAGE,
    SHOWS_WHOLE_LIST,
    COUNTS_VIEWS,
    DRAINS_FOR_A_MINUTE,
    COUNTS_ATTEMPTS,
    NAMES_ITS_WORKER,
    HAS_RANDOM_FLAG,
    ARCHIVES_AFTER_AN_HOUR,
    ADMITS_FAILURE,
    /** Its tests read an order, pay for it, and delete it. */
    DELETES_ORDERS;

    /** The earlier users have a flag that some or all later users never get. */
    boolean looksLikeLostJob() {
      return this == HAS_RANDOM_FLAG || this == ARCHIVES_AFTER_AN_HOUR;
    }

    boolean hasList() {
      return compareTo(SHOWS_NEWEST_OF_LIST) >= 0 && compareTo(SHOWS_WHOLE_LIST) <= 0;
    }
  }

  /** What a fault does to an order. */
  enum Harm {
    NONE,
    LOSES_RECORD,
    LOSES_JOB,
    DOUBLES_JOB,
    STOPS_WORKER,
    /** Each read of the order gets a server error. */
    BREAKS_RECORD,
    /** The first reads of the order get a server error. */
    BREAKS_RECORD_FOR_A_WHILE,
    /** From then on, the job of every other order is lost. */
    STOPS_ONE_OF_TWO_WORKERS
  }

  private record Web(String service, int port, boolean isFirst) implements CallTaps.Handle {
    @Override
    public void detachClient() {}

    @Override
    public void end() {}
  }

  private static final class Shop implements RequestSender {
    private record Stored(long nanos, boolean isOfFault, Harm harm, boolean flag) {}

    final Resender sender = new Resender(services -> this);
    final Client client = new DirectClient(sender);
    private final Quirk quirk;
    private final SplittableRandom random;
    private final Map<String, Stored> orders = new LinkedHashMap<>();
    private final Map<String, Integer> views = new HashMap<>();
    private final CallNames names = new CallNames();
    private final Set<String> paid = new HashSet<>();
    private long drainedNanos;
    private boolean isInFault;
    private boolean hasStopped;
    private boolean hasOneWorker;
    private Harm harm = Harm.NONE;

    Shop(Quirk quirk, long seed) {
      this.quirk = quirk;
      random = new SplittableRandom(seed);
    }

    private String answer(String method, String name) {
      if (method.equals("PUT")) {
        if (harm != Harm.LOSES_RECORD) {
          hasOneWorker |= harm == Harm.STOPS_ONE_OF_TWO_WORKERS;
          hasStopped = hasOneWorker ? !hasStopped : hasStopped || harm == Harm.STOPS_WORKER;
          orders.put(
              name,
              new Stored(
                  client.now(),
                  isInFault,
                  hasStopped ? Harm.LOSES_JOB : harm,
                  random.nextBoolean()));
        }
        return "201 {}";
      } else if (method.equals("PATCH")) {
        paid.add(name);
        return "200 {}";
      } else if (method.equals("DELETE")) {
        return orders.remove(name) == null ? "404 {}" : "200 {}";
      } else if (quirk.hasList()) {
        return "200 " + page().map("{\"name\":\"%s\"}"::formatted).toList();
      }
      Stored order = orders.get(name);
      if (order != null && isBroken(order)) {
        return "500 {}";
      }
      return order == null || (quirk == Quirk.EXPIRES && client.now() - order.nanos() > 45 * SECOND)
          ? "404 {}"
          : "200 " + json(name, order);
    }

    private boolean isBroken(Stored order) {
      return order.harm() == Harm.BREAKS_RECORD
          || (order.harm() == Harm.BREAKS_RECORD_FOR_A_WHILE
              && client.now() - order.nanos() < 70 * SECOND);
    }

    private Stream<String> page() {
      List<String> all = List.copyOf(orders.keySet());
      return switch (quirk) {
        case SHOWS_NEWEST_OF_LIST -> all.reversed().stream().limit(14);
        case SHOWS_OLDEST_OF_LIST -> all.stream().limit(16);
        case SHOWS_SORTED_PAGE -> all.stream().sorted().limit(18);
        default -> all.stream();
      };
    }

    private String json(String name, Stored order) {
      boolean hasFailed = quirk == Quirk.ADMITS_FAILURE && order.isOfFault();
      boolean waits =
          quirk == Quirk.DRAINS_FOR_A_MINUTE && client.now() < drainedNanos && order.isOfFault();
      int invoices =
          hasFailed || waits || order.harm() == Harm.LOSES_JOB
              ? 0
              : order.harm() == Harm.DOUBLES_JOB ? 2 : 1;
      return "{\"state\":\"%s\",\"invoices\":%s,\"views\":%s,\"attempts\":%s,\"node\":%s,\"flag\":%s}"
          .formatted(
              hasFailed ? "refunded" : invoices == 0 ? "pending" : "billed",
              invoices,
              quirk == Quirk.COUNTS_VIEWS ? views.merge(name, 1, Integer::sum) : 0,
              quirk == Quirk.COUNTS_ATTEMPTS && order.isOfFault() ? 2 : 1,
              quirk == Quirk.NAMES_ITS_WORKER && order.isOfFault() ? 2 : 1,
              paid.contains(name)
                  || (quirk == Quirk.HAS_RANDOM_FLAG && order.flag())
                  || (quirk == Quirk.ARCHIVES_AFTER_AN_HOUR
                      && client.now() - order.nanos() > 3_600 * SECOND));
    }

    @Override
    public Optional<Sent> send(
        String service, int port, byte[] request, CallTaps.Observer observer) {
      String[] line = new String(request, ISO_8859_1).split(" ", 3);
      String answer = answer(line[0], line[1].replaceFirst(".*/", ""));
      observer.answered(
          "HTTP/1.1 %.3s OK\r\nContent-Length: %s\r\n\r\n%s"
              .formatted(answer, answer.length() - 4, answer.substring(4))
              .getBytes(ISO_8859_1));
      return Optional.of(() -> {});
    }

    @Override
    public void close() {}

    private RecordedRun runTests() {
      RecordedRun run = new RecordedRun(names, Optional.empty(), () -> 0);
      String path = "/orders/" + random.nextInt(10_000_000, 99_999_999);
      List<String> lines =
          List.of(
              "PUT " + path,
              "GET " + (quirk.hasList() ? "/orders" : path),
              "PATCH " + path,
              "DELETE " + path);
      for (String line : lines.subList(0, quirk == Quirk.DELETES_ORDERS ? 4 : 2)) {
        byte[] request = (line + " HTTP/1.1\r\n\r\n").getBytes(ISO_8859_1);
        CallTaps.Observer tap =
            run.heard(new Web("web", 80, true), Optional.empty(), request).observer();
        tap.sent(request);
        send("web", 80, request, tap);
      }
      names.endLearning();
      return run;
    }
  }

  /** Harms the fourth of the orders of a fault, and reads them back half a minute after it. */
  private static WriteCount count(Quirk quirk, Harm harm, long seed) throws EnvironmentException {
    Shop shop = new Shop(quirk, seed);
    RecordedRun first = shop.runTests();
    shop.sender.setMode(TrafficMode.REQUESTS);
    shop.sender.open(first);
    Users users = new Users(~seed);
    Flows flows = new FlowTrials(new Learner(first, shop.runTests()), users, shop.client).all();
    assertThat(flows.unreadWrites()).isEmpty();
    ConfirmedWrites writes = new ConfirmedWrites(flows.readBacks(), users, shop.client);
    writes.begin(List.of());
    shop.client.pause(quirk == Quirk.ARCHIVES_AFTER_AN_HOUR ? 3_600 * SECOND : 0);
    shop.isInFault = true;
    for (int number = 1; number <= ORDERS; number++) {
      shop.harm = number == 4 ? harm : Harm.NONE;
      FlowRun user = users.begin(writes.nextFlow().orElseThrow());
      do {
        user.take(shop.client);
      } while (writes.heard(user) && user.next().isPresent());
      shop.client.pause(2 * SECOND);
    }
    shop.isInFault = false;
    shop.client.pause(30 * SECOND);
    shop.drainedNanos = shop.client.now() + 60 * SECOND;
    WriteCount count =
        writes.count(LIMIT, /* allowsDoubles= */ false, suspected -> {}).orElseThrow();
    if (quirk == Quirk.DELETES_ORDERS) {
      assertThat(count.count().finished()).isEqualTo(ORDERS);
      assertThat(shop.orders.values()).noneMatch(Shop.Stored::isOfFault);
    }
    return count;
  }

  @ParameterizedTest
  @EnumSource
  void no_sound_shop_is_blamed_and_a_write_that_was_not_read_back_is_said_to_be(Quirk quirk)
      throws EnvironmentException {
    for (long seed = 0; seed < 16; seed++) {
      WriteCount seen = count(quirk, Harm.NONE, seed);
      assertThat(seen.count().wrong()).as("seed %s", seed).isEmpty();
      assertThat(judge(seen).outcome().isPass() || quirk.looksLikeLostJob())
          .as("seed %s", seed)
          .isTrue();
      assertThat(seen.caveat().isPresent())
          .as("seed %s", seed)
          .isEqualTo(seen.count().finished() < seen.confirmed());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "COUNTS_VIEWS", "DRAINS_FOR_A_MINUTE"})
  void the_one_order_that_is_lost_or_doubled_is_found(Quirk quirk) throws EnvironmentException {
    assertThat(count(quirk, Harm.NONE, 1).words())
        .isEqualTo("Ordeal has read back 12 of 12 confirmed writes");
    assertThat(count(quirk, Harm.LOSES_RECORD, 1).read().answer()).isEqualTo("got 404");
    WriteCount lost = count(quirk, Harm.LOSES_JOB, 1);
    assertThat(lost.count().lost()).containsExactly(3);
    assertThat(lost.read().answer()).isEqualTo("has invoices 0 in place of 1");
    assertThat(count(quirk, Harm.DOUBLES_JOB, 1).count().doubled()).containsExactly(3);
  }

  @Test
  void all_orders_are_lost_that_a_stopped_worker_never_gets_to() throws EnvironmentException {
    assertThat(count(Quirk.NONE, Harm.STOPS_WORKER, 1).count().lost()).hasSize(ORDERS - 3);
  }

  @Test
  void an_order_that_a_growing_list_lacks_is_lost() throws EnvironmentException {
    WriteCount seen = count(Quirk.SHOWS_WHOLE_LIST, Harm.LOSES_RECORD, 1);
    assertThat(seen.count().lost()).containsExactly(3);
    assertThat(seen.read().answer()).isEqualTo("lacks the written value");
  }

  @Test
  void a_record_that_has_expired_leaves_the_cell_with_a_caveat() throws EnvironmentException {
    assertThat(count(Quirk.EXPIRES, Harm.LOSES_RECORD, 1).caveat())
        .hasValueSatisfying(words -> assertThat(words).contains("PUT /orders/*"));
  }

  @ParameterizedTest
  @EnumSource(names = {"BREAKS_RECORD", "STOPS_ONE_OF_TWO_WORKERS"})
  void an_order_that_may_be_lost_leaves_the_cell_unclear(Harm harm) throws EnvironmentException {
    RecoveryResult judged = judge(count(Quirk.NONE, harm, 1));

    assertThat(judged.outcome()).isEqualTo(RecoveryResult.Outcome.UNCLEAR);
    assertThat(judged.words()).contains("PUT /orders/*");
  }

  @Test
  void a_read_that_fails_is_sent_again() throws EnvironmentException {
    assertThat(judge(count(Quirk.NONE, Harm.BREAKS_RECORD_FOR_A_WHILE, 1)).words())
        .endsWith("Ordeal has read back 12 of 12 confirmed writes.");
  }

  private static RecoveryResult judge(WriteCount writes) {
    return OutcomeRule.withWrites(
        RecoveryResult.of(RecoveryResult.Outcome.RECOVERED, "It recovered."),
        writes,
        /* hadFault= */ true);
  }
}
