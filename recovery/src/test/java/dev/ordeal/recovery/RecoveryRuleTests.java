package dev.ordeal.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the rules against made-up stacks. */
class RecoveryRuleTests {
  private static final long SECOND = Watch.SECOND;
  private static final long RUN = SECOND / 10;
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final List<String> SERVICES = List.of("admin", "web", "worker");

  private final SplittableRandom random = new SplittableRandom(1);

  /** A stack whose fault has just ended. */
  private static final class MadeUp {
    private final Predicate<MadeUp> passes;
    private final Map<String, Long> restartedAt = new HashMap<>();
    private Function<MadeUp, List<Observation.Exit>> exits = stack -> List.of();
    private Function<MadeUp, String> output = stack -> "error";
    private long start = 1;
    private long run = RUN;
    private long now;
    private long faultAt;
    private int runs;
    private long waited;
    private Optional<String> known = Optional.empty();

    MadeUp(Predicate<MadeUp> passes) {
      this.passes = passes;
    }

    long seconds() {
      return (now - faultAt) / SECOND;
    }

    boolean isUpAgain(String service) {
      return restartedAt.containsKey(service) && now - restartedAt.get(service) >= start * SECOND;
    }

    Baseline baseline() {
      return new Baseline(run, Map.of("web", start * SECOND));
    }

    RecoveryResult judge() {
      return follow(
          new RecoveryRule(
              baseline(),
              new RecoveryRule.Faults(0, 0, List.of(), List.of(), false),
              LIMIT,
              Patience.FULL,
              SERVICES,
              () -> known,
              false));
    }

    RecoveryResult control(WalkStep.WatchSuite watch) {
      return follow(new ControlRule(baseline(), watch, 0));
    }

    private RecoveryResult follow(Rule rule) {
      while (true) {
        runs++;
        now += waited;
        Rule.Next next =
            rule.after(
                new Observation(
                    now,
                    now + run,
                    waited,
                    passes.test(this) ? Optional.empty() : Optional.of("failed"),
                    output.apply(this),
                    exits.apply(this)));
        now += run;
        switch (next) {
          case Rule.Done done -> {
            return done.result();
          }
          case Rule.RunAt later -> now = Math.max(now, later.nanos());
          case Rule.Restart restart -> restartedAt.put(restart.service(), now);
          default -> {
            faultAt = now;
            restartedAt.clear();
          }
        }
      }
    }
  }

  @Test
  void a_stack_that_fails_a_third_of_its_runs_is_caught() {
    long caught =
        IntStream.range(0, 1_000)
            .filter(cell ->
                new MadeUp(stack -> random.nextInt(3) > 0).judge().outcome() == Outcome.BROKEN)
            .count();

    assertThat(caught).isGreaterThanOrEqualTo(950);
    assertThat(new MadeUp(stack -> stack.runs % 3 > 0).judge().words())
        .contains("errors kept returning");
  }

  @Test
  void a_sound_stack_passes_with_any_start_and_a_back_off_of_up_to_twice_the_limit() {
    for (int i = 0; i < 1_000; i++) {
      long start = random.nextInt(1_000);
      long seconds = start + random.nextLong(2 * LIMIT.toSeconds());
      MadeUp sound = new MadeUp(stack -> stack.seconds() >= seconds);
      sound.start = start;

      RecoveryResult result = sound.judge();

      assertThat(result.outcome()).isEqualTo(Outcome.RECOVERED);
      assertThat(result.millis() / 1_000).isBetween(seconds, seconds + 10);
      assertThat(result.words().contains("later than the limit"))
          .isEqualTo(result.millis() > LIMIT.toMillis())
          .isEqualTo(result.details().brief().equals("late"));
    }
  }

  @Test
  void no_service_gets_the_credit_for_the_end_of_a_longer_back_off() {
    LongStream.range(360, 700)
        .forEach(seconds ->
            assertThat(new MadeUp(stack -> stack.seconds() >= seconds).judge().words())
                .doesNotContain("was restarted"));
  }

  @Test
  void stale_connections_that_fail_once_each_only_lengthen_the_recovery() {
    for (int size : IntStream.rangeClosed(1, 40).toArray()) {
      Set<Integer> renewed = new HashSet<>();
      assertThat(new MadeUp(stack -> stack.runs > size).judge().outcome())
          .isEqualTo(Outcome.RECOVERED);
      assertThat(new MadeUp(stack -> !renewed.add(random.nextInt(size))).judge().outcome())
          .isEqualTo(Outcome.RECOVERED);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 10, 15, 20})
  void flaky_tests_hardly_ever_blame_the_stack(int percent) {
    Supplier<MadeUp> flaky = () -> new MadeUp(stack -> random.nextInt(100) >= percent);

    long blamed =
        IntStream.range(0, 500)
            .filter(search -> flaky.get().control(WalkStep.WatchSuite.USUAL).outcome().isPass())
            .filter(search ->
                Stream.generate(flaky)
                    .limit(50)
                    .map(MadeUp::judge)
                    .anyMatch(cell ->
                        cell.outcome() == Outcome.BROKEN
                            && flaky.get().control(cell.control()).outcome().isPass()))
            .count();

    assertThat(blamed).isLessThan(5);
  }

  @Test
  void the_control_meets_each_rate_limit_that_a_cell_has_met() {
    for (int allowed : IntStream.range(0, 30).toArray()) {
      RecoveryResult cell =
          new MadeUp(stack -> stack.seconds() > 60 && stack.runs <= allowed).judge();
      if (!cell.outcome().isPass()) {
        assertThat(new MadeUp(stack -> stack.runs <= allowed).control(cell.control()).words())
            .contains("rate-limited");
      }
    }
    assertThat(new MadeUp(stack -> stack.runs != 5).control(WalkStep.WatchSuite.USUAL).words())
        .contains("flaky");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 45, 600})
  void the_stuck_service_is_named_however_slowly_it_starts(int start) {
    MadeUp stuck = new MadeUp(stack -> stack.isUpAgain("web"));
    stuck.start = start;

    assertThat(stuck.judge().cause()).isEqualTo("no recovery without a restart of web");
  }

  @Test
  void none_is_named_if_two_need_a_restart() {
    assertThat(
            new MadeUp(stack -> stack.isUpAgain("web") && stack.isUpAgain("worker"))
                .judge()
                .cause())
        .isEqualTo("no recovery without restarts");
  }

  @Test
  void a_service_that_dies_later_and_stays_down_fails_although_the_tests_pass() {
    MadeUp dying = new MadeUp(stack -> true);
    dying.exits =
        stack ->
            stack.seconds() >= 29 && !stack.restartedAt.containsKey("worker")
                ? List.of(
                    new Observation.Exit(
                        "worker", "exit code 1", Observation.Exit.Kind.DOWN_AFTER_CRASH))
                : List.of();

    assertThat(dying.judge().words()).contains("worker stays down", "once worker was restarted");
  }

  @Test
  void if_no_restart_helps_the_stack_is_blamed_only_for_the_error_of_the_first_failed_run() {
    MadeUp stumbling = new MadeUp(stack -> false);
    stumbling.output = stack -> stack.runs == 1 ? "connection refused" : "the user exists";

    assertThat(stumbling.judge().outcome()).isEqualTo(Outcome.UNCLEAR);
    assertThat(new MadeUp(stack -> false).judge().outcome()).isEqualTo(Outcome.BROKEN);
  }

  @Test
  void another_status_is_another_error_but_another_time_is_not() {
    MadeUp conflicting = new MadeUp(stack -> false);
    conflicting.output = stack -> "returned error: " + (stack.runs == 1 ? 500 : 409);
    MadeUp slow = new MadeUp(stack -> false);
    slow.output = stack -> "returned error: 500 after " + (stack.runs == 1 ? 420 : 510) + " ms";

    assertThat(conflicting.judge().outcome()).isEqualTo(Outcome.UNCLEAR);
    assertThat(slow.judge().outcome()).isEqualTo(Outcome.BROKEN);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 8, 11, 17, 45, 600})
  void a_failure_in_every_fourth_run_is_caught_however_slow_the_tests_are(int seconds) {
    for (int phase : new int[] {0, 1, 2, 3}) {
      MadeUp failing = new MadeUp(stack -> stack.runs % 4 != phase);
      failing.run = seconds * SECOND;

      assertThat(failing.judge().outcome()).isEqualTo(Outcome.BROKEN);
    }
  }

  @Test
  void a_cell_shows_that_the_tests_failed_again_after_a_pass() {
    assertThat(new MadeUp(stack -> stack.runs != 3).judge().details().brief())
        .isEqualTo("unsteady");
  }

  @Test
  void a_stack_that_heals_during_the_first_restart_has_no_stuck_service() {
    for (long seconds = 360; seconds < 700; seconds++) {
      long healed = seconds * SECOND;

      RecoveryResult result = new MadeUp(stack -> stack.now >= healed).judge();

      assertThat(result.words()).doesNotContain("was restarted");
      assertThat(result.cause()).doesNotContain("a restart of");
    }
  }

  @Test
  void a_service_that_was_down_is_named_although_it_survives_the_second_fault() {
    MadeUp once = new MadeUp(stack -> true);
    once.exits =
        stack ->
            stack.faultAt == 0 && !stack.restartedAt.containsKey("worker")
                ? List.of(
                    new Observation.Exit(
                        "worker", "exit code 1", Observation.Exit.Kind.DOWN_AFTER_CRASH))
                : List.of();

    assertThat(once.judge().cause()).isEqualTo("no recovery without a restart of worker");
  }

  @Test
  void a_late_recovery_on_a_fresh_stack_explains_a_doubt_but_no_loss() {
    RecoveryResult late = new MadeUp(stack -> stack.seconds() >= 300).judge();
    RecoveryResult quick = new MadeUp(stack -> true).judge();

    assertThat(late.contradicts(RecoveryResult.of(Outcome.UNCLEAR, ""), LIMIT)).isFalse();
    assertThat(quick.contradicts(RecoveryResult.of(Outcome.UNCLEAR, ""), LIMIT)).isTrue();
    assertThat(List.of(Outcome.LOST, Outcome.DOUBLED, Outcome.DOWNTIME))
        .allMatch(seen -> late.contradicts(RecoveryResult.of(seen, ""), LIMIT));
  }

  @Test
  void waiting_for_a_turn_is_no_time_to_recover() {
    MadeUp stack = new MadeUp(any -> true);
    stack.waited = LIMIT.toNanos() + SECOND;

    RecoveryResult result = stack.judge();

    assertThat(result.millis()).isZero();
    assertThat(result.details().marks()).isEmpty();
    assertThat(result.details().caveats()).singleElement().asString().contains("--threads 1");
  }

  @Test
  void a_service_that_is_known_to_be_stuck_is_restarted_first_after_the_whole_wait() {
    String last = SERVICES.get(SERVICES.size() - 1);
    MadeUp stack = new MadeUp(each -> each.isUpAgain(last));
    stack.known = Optional.of(last);

    RecoveryResult result = stack.judge();

    assertThat(result.cause()).isEqualTo("no recovery without a restart of " + last);
    assertThat(result.millis()).isGreaterThan(2 * LIMIT.toMillis());
    assertThat(stack.restartedAt).containsOnlyKeys(last);
    assertThat(stack.faultAt).as("the fault was not repeated").isZero();
  }

  @Test
  void a_service_that_is_known_to_be_stuck_is_not_blamed_if_its_restart_does_not_help() {
    MadeUp stack = new MadeUp(each -> each.isUpAgain(SERVICES.get(0)));
    stack.known = Optional.of(SERVICES.get(SERVICES.size() - 1));

    assertThat(stack.judge().cause())
        .isEqualTo("no recovery without a restart of " + SERVICES.get(0));
  }
}
