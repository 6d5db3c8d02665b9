package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.RecoveryCell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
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
  @Tag("nightly")
  void only_the_tests_reach_a_service_that_they_need_also_in_a_recheck() throws IOException {
    Result result = breakCall("planted, needs", "--set=traffic=requests");

    assertEnds(
        result,
        1,
        "the stack needs the outside, and connects from " + MAIL,
        "(only reads)",
        "FAILED  front confirms a write",
        outside.mails().size() + " connections left the stack");
    assertEnds(
        stack.run("recheck", stack.scenarioIn("new").toString(), "--runs=1"), 1, "still fails");
    assertThat(outside.mails()).doesNotHaveDuplicates();
  }

  @Test
  @Tag("nightly")
  void a_read_that_leads_outside_is_not_repeated_and_its_lost_write_is_no_pass()
      throws IOException {
    assertEnds(
        breakCall("planted, reads"),
        2,
        "their requests may lead outside",
        "Ordeal may not send that request again",
        "a broken call has no verdict");
    assertThat(outside.mails()).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  @Tag("nightly")
  void a_service_outside_that_the_tests_need_gets_an_outage_and_nothing_else() throws IOException {
    assertEnds(
        search("correct, needs", "--nemesis=kill", "--share=mail.example.test"),
        0,
        "nothing found");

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
        search("resigns, needs", "--nemesis=kill", "--stop-after=1"),
        1,
        "FAILED  front does not recover after mail.example.test:8025 cannot be reached");
    assertEnds(
        stack.run("recheck", stack.scenarioIn("new").toString(), "--runs=1"), 1, "still fails");
  }

  @Test
  @Tag("nightly")
  void reads_that_lead_outside_only_during_a_fault_are_stopped() throws IOException {
    Result result =
        search(
            "correct, reports",
            "--nemesis=kill",
            "--services=store",
            "--threads=1",
            "--time-limit=1s");

    assertThat(result.out())
        .contains(
            "(only reads)", "their repeated reads may have caused the connections from " + MAIL);
    assertThat(outside.mails()).filteredOn("errors"::equals).hasSizeBetween(1, 60);
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "unless-stopped"})
  @Tag("nightly")
  void a_stack_that_installs_packages_gets_its_cells_and_no_interrupted_start(String restart)
      throws IOException {
    keys = ", restart: '" + restart + "'";

    Result result =
        search("correct, installs", "--nemesis=kill,restarts", "--services=front", "--threads=3");

    assertThat(result.out())
        .contains(
            "the stack needs the outside",
            "no 'first start' for front, since the stack may call the outside");
    assertThat(stack.cell("front", "kill").state()).isEqualTo(RecoveryCell.State.RECOVERED);
  }

  @Test
  @Tag("nightly")
  void a_service_that_a_later_refusal_kills_gets_the_outside() throws IOException {
    assertEnds(breakCall("correct, fatal"), 0, "the stack needs the outside");
    assertThat(outside.mails()).isNotEmpty().doesNotHaveDuplicates();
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

    Result result =
        search(
            "correct, needs",
            "--share=mail.example.test",
            "--nemesis=kill",
            "--seeds=1",
            "--threads=2");

    assertThat(result.out())
        .contains("up to 2 copies", "(1 write)", "left the stack, from " + MAIL);
    assertThat(outside.mails()).hasSizeGreaterThan(Set.copyOf(outside.mails()).size());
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
  void where_the_way_out_is_unseen_only_an_explicit_setting_repeats_writes() throws IOException {
    others =
        "idle: {image: 'debian:bookworm-slim', init: true, network_mode: bridge, command: [sleep, infinity]}";

    assertEnds(
        breakCall("correct, needs", "--share=bridge"),
        0,
        "Ordeal cannot see what leaves the stack, since service idle",
        "(only reads)");
    assertThat(outside.mails()).isNotEmpty().doesNotHaveDuplicates();
    assertEnds(
        breakCall("correct, needs", "--share=bridge", "--set=traffic=requests"), 0, "(1 write)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"reads", "off"})
  @Tag("nightly")
  void the_setting_traffic_also_keeps_broken_calls_from_repeating_a_write(String mode)
      throws IOException {
    assertEnds(
        breakCall("correct, needs", "--share=mail.example.test", "--set=traffic=" + mode),
        0,
        "1 broken");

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
        "--share shop");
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
