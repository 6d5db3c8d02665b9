package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.RecoveryCell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches a front that sends mail to a service outside of its stack, which counts the mails. */
@Tag("recovery")
class DockerEgressTests {
  private static final String MAIL = "front to mail.example.test:8025";

  private static final String SHARE = "--share=mail.example.test";

  @TempDir private Path folder;
  private PlantedFront stack;
  private PlantedOutside outside;
  private String keys = "";
  private String others = "";

  @BeforeEach
  void start_the_outside() throws IOException {
    stack = new PlantedFront(folder);
    outside = new PlantedOutside(folder);
  }

  @AfterEach
  void end_the_outside() throws IOException {
    if (outside != null) {
      outside.close();
    }
  }

  private Result search(String variant, String... options) throws IOException {
    return stack.explore(
        PlantedFront.command(variant) + ", dns: [" + outside.address() + "]" + keys,
        others,
        Stream.concat(Stream.of("--set=recovery-limit=5s"), Stream.of(options)));
  }

  private Result breakCall(String variant, String... options) throws IOException {
    return search(
        variant,
        Stream.concat(Stream.of("--nemesis=calls", "--seeds=1"), Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void no_mail_leaves_a_stack_that_works_without_it() throws IOException {
    assertEnds(
        breakCall("correct, later"),
        0,
        "the way out of the stack is closed",
        "(1 write)",
        "no connection left the stack; Ordeal refused",
        MAIL);
    assertThat(outside.mails()).isEmpty();
  }

  @Test
  void tests_that_need_the_outside_get_no_verdict_and_the_option() throws IOException {
    assertEnds(
        breakCall("correct, needs", "--set=setup-limit=4s"),
        2,
        MAIL,
        "add --share mail.example.test");
    assertThat(outside.mails()).isEmpty();
  }

  @Test
  @Tag("nightly")
  void with_only_the_tests_as_traffic_a_shared_host_gets_no_repeat_and_a_lost_write_is_no_pass()
      throws IOException {
    assertEnds(
        breakCall("planted, reads", SHARE, "--set=traffic=tests"),
        2,
        "Ordeal may not send that request again",
        "a broken call has no verdict",
        " connections left the stack");
    assertThat(outside.mails()).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  @Tag("nightly")
  void
      nothing_leaves_while_the_guard_hangs_and_its_death_ends_the_search_and_no_service_returns_after_a_reboot()
          throws IOException {
    keys = ", restart: unless-stopped";
    // The guard is killed last, since Ordeal then ends the tests.
    Path script =
        Files.writeString(
            folder.resolve("accidents.sh"),
            """
            cd "$(dirname "$0")"
            front=$(docker compose ps -q front)
            marker=$(docker inspect "$front" | grep -om1 '/dev/shm/ordeal-br-[0-9a-z]*')
            guard=$(docker ps -q --filter "label=dev.ordeal.bridges=${marker#*ordeal-}")
            docker pause "$guard"
            docker exec "$front" perl -MIO::Socket::INET -e \\
              'print IO::Socket::INET->new(PeerAddr => "%s:8025", Timeout => 2) ? "connected" : "dropped"' >result
            docker unpause "$guard"
            docker kill "$front"
            rmdir "$marker"
            docker start "$front" >/dev/null || echo -n ", stays down" >>result
            mkdir "$marker"
            docker kill "$guard"
            sleep 60
            """
                .formatted(outside.address()));
    stack.useScript(script);

    Result result = breakCall("correct", "--threads=1");

    assertThat(folder.resolve("result")).hasContent("dropped, stays down");
    assertEnds(result, 255, "the helper that guards the way out");
  }

  @Test
  @Tag("nightly")
  void a_service_outside_that_the_tests_need_gets_an_outage_and_nothing_else() throws IOException {
    assertEnds(search("correct, needs", "--nemesis=kill", SHARE), 0, "nothing found");

    assertThat(stack.record().recovery().stream().filter(cell -> cell.service().startsWith("mail")))
        .singleElement()
        .satisfies(cell -> {
          assertThat(cell.service() + " " + cell.fault())
              .isEqualTo("mail.example.test:8025 outage");
          assertThat(cell.state()).isEqualTo(RecoveryCell.State.RECOVERED);
        });
  }

  @Test
  @Tag("nightly")
  void a_front_that_gives_up_on_the_outside_fails_its_outage() throws IOException {
    assertEnds(
        search("resigns, needs", "--nemesis=kill", "--stop-after=1", SHARE),
        1,
        "FAILED  front does not recover after mail.example.test:8025 cannot be reached");
    assertEnds(
        stack.run("recheck", stack.scenarioIn("new").toString(), "--runs=1", SHARE),
        1,
        "still fails");
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "unless-stopped"})
  @Tag("nightly")
  void a_stack_that_installs_packages_is_told_which_host_to_share(String restart)
      throws IOException {
    keys = ", restart: '" + restart + "'";

    assertEnds(
        search("correct, installs", "--nemesis=kill"), 2, MAIL, "add --share mail.example.test");
    assertThat(outside.mails()).isEmpty();
  }

  @Test
  @Tag("nightly")
  void a_service_that_a_later_refusal_kills_is_not_blamed() throws IOException {
    assertEnds(breakCall("correct, fatal"), 2, "add --share mail.example.test");
    assertThat(outside.mails()).isEmpty();
  }

  @Test
  @Tag("nightly")
  void a_failure_that_the_closed_way_may_cause_is_not_blamed_on_the_stack() throws IOException {
    assertEnds(
        search("correct, again", "--nemesis=kill", "--services=front", "--seeds=1", "--threads=1"),
        2,
        "if that is the cause, add --share mail.example.test");
    assertThat(stack.cell("front", "kill").state()).isEqualTo(RecoveryCell.State.UNCLEAR);
  }

  @Test
  @Tag("nightly")
  void a_shared_host_gets_the_traffic_of_several_copies_but_its_neighbour_nothing()
      throws IOException {
    keys = ", extra_hosts: ['other.example.test:%s']".formatted(outside.address());

    assertEnds(breakCall("correct, later", "--share=other.example.test"), 0, "refused", MAIL);
    assertThat(outside.mails()).isEmpty();

    Result result = search("correct, needs", SHARE, "--nemesis=kill", "--seeds=1", "--threads=2");

    assertThat(result.out())
        .contains("up to 2 copies", "(1 write)", "left the stack, from " + MAIL);
    assertThat(outside.mails())
        .as("mails with an id of Ordeal")
        .anyMatch(id -> !id.startsWith("n"));
  }

  @Test
  @Tag("nightly")
  void a_job_and_this_machine_are_named_and_refused_at_once() throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("job.pl"),
            """
            use IO::Socket::INET;
            my ($gateway) = map { /^\\S+\\t0{8}\\t(\\w{8})/ ? inet_ntoa(pack 'V', hex $1) : () } `cat /proc/net/route`;
            IO::Socket::INET->new(PeerAddr => "$gateway:9", Timeout => 5) and die "connected";
            $!{ECONNREFUSED} or die $!;
            my $udp = IO::Socket::INET->new(PeerAddr => "$ARGV[0]:8125", Proto => 'udp');
            alarm 5;
            $udp->send('count');
            $udp->recv(my $answer, 9) or $!{ECONNREFUSED} or die $!;
            """);
    others =
        "migrate: {image: 'debian:bookworm-slim', volumes: ['%s:/job.pl:ro'], command: [perl, /job.pl, %s]}"
            .formatted(script, outside.address());

    assertEnds(
        breakCall("correct", "--threads=1"),
        0,
        "migrate to port 9 of this machine",
        "migrate to " + outside.address() + ":8125 by UDP",
        "no connection left the stack; Ordeal refused 2");
  }

  @Test
  @Tag("nightly")
  void a_way_out_that_cannot_be_closed_must_be_shared_and_only_a_setting_then_repeats_writes()
      throws IOException {
    others =
        "idle: {image: 'debian:bookworm-slim', init: true, network_mode: bridge, command: [sleep, infinity]}";

    assertEnds(
        breakCall("correct, needs", "--share=bridge"),
        254,
        "service idle",
        "add all-hosts to --share");
    assertThat(outside.mails()).isEmpty();
    assertEnds(
        breakCall("correct, needs", "--share=bridge,all-hosts"),
        0,
        "Ordeal cannot see what leaves the stack, since you have shared all-hosts",
        "(only reads)");
    assertThat(outside.mails()).isNotEmpty().doesNotHaveDuplicates();
    assertEnds(
        breakCall("correct, needs", "--share=bridge,all-hosts", "--set=traffic=requests"),
        0,
        "(1 write)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"reads", "off"})
  @Tag("nightly")
  void the_setting_traffic_also_keeps_broken_calls_from_repeating_a_write(String mode)
      throws IOException {
    assertEnds(breakCall("correct, needs", SHARE, "--set=traffic=" + mode), 0, "1 broken");

    assertThat(outside.mails()).isNotEmpty().doesNotHaveDuplicates();
    assertThat(stack.record().command()).contains("traffic=" + mode);
  }

  @Test
  @Tag("nightly")
  void a_start_that_fails_names_the_external_network_that_was_replaced() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("external.yml"),
            """
            services: {web: {image: 'debian:bookworm-slim', init: true, networks: [shop], command: [sleep, infinity]}}
            networks: {shop: {external: true}}
            """);
    stack.useTests("--", "false");

    assertEnds(
        stack.run("explore", "--compose=" + file, "--set=setup-limit=1s"),
        2,
        "replaced your external network shop",
        "--share shop,all-hosts");
  }

  @Test
  @Tag("nightly")
  void the_result_line_says_why_no_call_was_broken() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("six.yml"),
            """
            services:
              front: {command: [perl, -MIO::Socket::IP, -e, '%s'], ports: ['%s:8000']}
            networks: {default: {enable_ipv6: true, ipam: {config: [{subnet: 'fd00:0dea:1::/64'}]}}}
            """
                .formatted(
                    "$$s = IO::Socket::IP->new(LocalHost => \"0.0.0.0\", LocalPort => 8000, Listen => 9); while ($$c = $$s->accept) { sysread $$c, $$_, 999; IO::Socket::IP->new(\"[fd00:dea:1::1]:9\"); print $$c \"HTTP/1.1 200 OK\\r\\n\\r\\n\"; close $$c }",
                    stack.port()));

    Result result =
        stack.run(
            "explore",
            "--compose=" + PlantedFront.PLANTED.resolve("calls.yml") + "," + file,
            "--nemesis=calls");

    assertEnds(result, 2, "front to port 9 of this machine");
    assertThat(result.out())
        .containsPattern("result: .*; no call was broken .*only calls over IPv4");
  }
}
