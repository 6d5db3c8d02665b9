package dev.ordeal.harness.environment.egress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.environment.egress.EgressPolicy.State;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts made-up stacks in virtual time, until the policy has decided about their way out. */
class EgressPolicyTests {
  private static final long SECOND = 1_000_000_000L;
  private static final int SETUP_LIMIT = 300;
  private static final Destination MAIL = to("mail.example.test");

  private EgressPolicy policy = new EgressPolicy();
  private long now;
  private int starts;

  private static Destination to(String host) {
    return new Destination("api", List.of(host), 25, false);
  }

  /**
   * A stack that connects at its start, and then once in each period. All times are seconds.
   *
   * @param ready how long it takes to start, after it has got what it needs
   */
  private record MadeUp(boolean needsOutside, int period, int ready) {}

  private Egress copy() {
    return new Egress(policy, () -> now, /* mayOpen= */ true);
  }

  private boolean starts(MadeUp stack, Egress copy) {
    starts++;
    int progress = 0;
    boolean hasConnected = false;
    for (int second = 0; second < SETUP_LIMIT; second++, now += SECOND) {
      hasConnected |= second % stack.period() == 0 && copy.connects(MAIL);
      if ((hasConnected || !stack.needsOutside()) && progress++ == stack.ready()) {
        return copy.started();
      }
    }
    return false;
  }

  /** Returns the copy that the search goes on with. */
  private Egress decide(MadeUp stack) {
    while (true) {
      Egress copy = copy();
      if (starts(stack, copy)) {
        return copy;
      }
      assertThat(policy.retry()).as("%s", stack).isPresent();
    }
  }

  @Test
  void the_way_is_open_exactly_for_stacks_that_need_it_however_slow_they_are() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed * 7919L);
      int period = random.nextBoolean() ? 1 + random.nextInt(60) : SETUP_LIMIT;
      MadeUp stack = new MadeUp(random.nextBoolean(), period, random.nextInt(200));
      policy = new EgressPolicy();
      starts = 0;

      Egress copy = decide(stack);

      assertThat(policy.state())
          .as("%s", stack)
          .isEqualTo(stack.needsOutside() ? State.OPEN : State.CLOSED);
      assertThat(starts).as("%s", stack).isLessThanOrEqualTo(3);
      for (int minute = 0; minute < 20; minute++, now += 60 * SECOND) {
        assertThat(copy.connects(MAIL)).as("%s", stack).isEqualTo(stack.needsOutside());
      }
    }
  }

  @Test
  void a_slow_stack_that_calls_home_once_starts_once_and_nothing_leaves() {
    decide(new MadeUp(/* needsOutside= */ false, SETUP_LIMIT, 200));

    assertThat(starts).isOne();
    assertThat(policy.left()).isEmpty();
    assertThat(policy.refused()).containsEntry(MAIL, 1L);
  }

  @Test
  void a_failure_without_a_refusal_opens_nothing() {
    assertThat(policy.retry()).isEmpty();

    decide(new MadeUp(/* needsOutside= */ false, 1, 0));

    assertThat(policy.retry()).isEmpty();
  }

  @Test
  void an_opening_that_has_not_helped_is_undone() {
    copy().connects(MAIL);
    assertThat(policy.retry()).contains(EgressPolicy.Retry.OPENED);

    policy.undoUselessOpening();

    assertThat(copy().connects(MAIL)).isFalse();
  }

  @Test
  void a_copy_that_has_opened_is_not_used_once_another_has_started_without() {
    Egress opened = copy();
    opened.connects(MAIL);
    now += 60 * SECOND;
    assertThat(opened.connects(MAIL)).isTrue();

    assertThat(copy().started()).isTrue();

    assertThat(opened.connects(MAIL)).isFalse();
    assertThat(opened.started()).isFalse();
  }

  @Test
  void only_a_refusal_that_the_stack_has_never_survived_is_new() {
    Egress copy = decide(new MadeUp(/* needsOutside= */ false, 1, 0));

    copy.connects(MAIL);
    copy.connects(to("packages.example.test"));

    assertThat(copy.refusals()).hasSize(2);
    assertThat(copy.newRefusals()).containsExactly(to("packages.example.test"));
  }

  @ParameterizedTest
  @CsvSource({
    "Mail.example.test, mail.example.test, true",
    "mail.example.test:25, mail.example.test, true",
    "mail.example.test:26, mail.example.test, false",
    "example.test, mail.example.test, false",
    "host, host.docker.internal, true",
    "host.lima.internal:25, host.docker.internal, true",
    "fd00::25, fd00::25, true",
    "fd00::1:25, fd00::1, false"
  })
  void a_shared_name_covers_just_its_host_and_port(String name, String host, boolean covers) {
    assertThat(SharedHosts.isHost(name)).isTrue();
    assertThat(new SharedHosts(List.of(name)).covers(host, 25)).isEqualTo(covers);
  }
}
