package dev.ordeal.environments.egress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EgressPolicyTests {
  private static final Destination MAIL = to("mail.example.test");
  private static final Destination PACKAGES = to("packages.example.test");

  private final EgressPolicy policy = new EgressPolicy();
  private long now;
  private final Egress copy = new Egress(policy, () -> now);

  private static Destination to(String host) {
    return new Destination("api", List.of(host), 25, false);
  }

  @Test
  void only_a_refusal_that_the_stack_has_never_survived_is_new() {
    copy.refuse(MAIL);
    copy.started();

    copy.refuse(MAIL);
    copy.refuse(PACKAGES);

    assertThat(copy.refusals()).hasSize(2);
    assertThat(copy.newRefusals()).containsExactly(PACKAGES);
    assertThat(policy.left()).isEmpty();
    assertThat(policy.refused()).containsEntry(MAIL, 2L);
  }

  @Test
  void the_advice_keeps_what_is_shared_and_counts_from_the_first_refusal() {
    policy.share(new SharedHosts(List.of("db.example.test")));
    assertThat(copy.advice()).isEmpty();

    copy.refuse(PACKAGES);
    now += Duration.ofSeconds(20).toNanos();
    copy.refuse(PACKAGES);

    assertThat(copy.sinceFirstRefusal()).hasSeconds(20);
    assertThat(copy.advice().orElseThrow())
        .endsWith("add --share db.example.test,packages.example.test");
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
