package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.PLANTED;
import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.CallRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Breaks the calls of {@code support/planted/calls.yml}, whose front has several bugs to choose
 * from.
 */
@Tag("recovery")
@Tag("nightly")
class DockerCallsTests {
  @TempDir private Path folder;
  private PlantedFront stack;
  private String others = "";
  private String recoveryLimit = "1s";

  @BeforeEach
  void find_the_engine_and_a_port() throws IOException {
    stack = new PlantedFront(folder);
  }

  private static String perl(String program) {
    return "[perl, -MIO::Socket::INET, -e, '%s']"
        .formatted(program.replace("$", "$$").replace('\n', ' '));
  }

  private Result search(String variant, String... options) throws IOException {
    return searchWith("[perl, /front.pl, " + variant + "]", options);
  }

  private Result searchWith(String front, String... options) throws IOException {
    return stack.explore(
        "command: " + front,
        others,
        Stream.concat(
            Stream.of("--nemesis=calls", "--threads=1", "--set=recovery-limit=" + recoveryLimit),
            Stream.of(options)));
  }

  @Test
  void honest_errors_pass_and_each_call_is_listed_in_its_request() throws IOException {
    assertEnds(search("correct"), 0, "calls  9 broken in 2 requests: no failure", "nothing found");

    assertThat(stack.record().calls())
        .extracting(CallRow::title)
        .containsExactly(
            "PUT /notes/*, call 1: front to store, PUT /*",
            "GET /notes/*, call 1: front to store, GET /*");
    assertThat(stack.record().calls().stream().flatMap(row -> row.attempts().stream()))
        .allMatch(attempt -> attempt.state() == CallRow.State.RECOVERED);
  }

  @Test
  void a_lock_that_a_broken_call_leaves_in_the_store_is_a_failure() throws IOException {
    assertEnds(search("locked", "--seeds=1"), 1, "FAILED  the stack does not recover", "got 409");
  }

  @Test
  void a_confirmed_write_that_is_lost_fails_and_none_of_the_traffic_is_stored() throws IOException {
    assertEnds(
        search("planted", "--seeds=2"),
        1,
        "FAILED  front confirms a write that store never got",
        "PUT /notes/* was answered as usual, with 200",
        "GET /notes/* got 404",
        "error: PUT failed");

    assertThat(stack.page().resolve("junit.xml"))
        .content(ISO_8859_1)
        .contains("never arrives\"", "<failure");
    stack.assertStoresNoRequest();
    Path scenario = stack.scenarioIn("new");
    assertEnds(stack.run("recheck", scenario.toString(), "--runs=1"), 1, "still fails");
    Path known = Files.createDirectory(folder.resolve("known"));
    Files.copy(scenario, known.resolve("lost.scenario"));
    assertEnds(search("planted", "--seeds=1", "--known=" + known), 0, "nothing new");
  }

  @Test
  void a_write_that_only_comes_late_is_not_lost() throws IOException {
    recoveryLimit = "20s";

    Result result = search("retries", "--seeds=1");

    assertEnds(result, 0, "1 broken in 1 request: no failure", "nothing found");
  }

  @Test
  void a_pool_that_leaks_is_emptied_also_by_tests_in_a_service() throws IOException {
    stack.useTests("--on=docker", "--set=tests=tests: FRONT=front:8000 bash /test.sh");
    others =
        "tests: {image: 'debian:bookworm-slim', volumes: ['%s/call-test.sh:/test.sh:ro'], init: true, command: [sleep, infinity]}"
            .formatted(PLANTED);

    assertEnds(
        search("leaks", "--seeds=1"),
        1,
        "FAILED  front does not recover after a call from front to store fails",
        "5 times");
  }

  @Test
  void a_request_that_must_not_be_repeated_is_not_blamed_on_the_fault() throws IOException {
    // The traffic leaves out a request that is refused, so only the broken call meets the limit.
    stack.useScript(
        Files.writeString(
            folder.resolve("test.sh"),
            Files.readString(PLANTED.resolve("call-test.sh"))
                .replace("ask PUT body-value\nask GET", "ask DELETE")
                .replace("= 200", "= 404")));

    assertEnds(search("limits", "--seeds=1"), 2, "cannot be repeated, even without a fault");
  }

  @Test
  void requests_that_were_too_much_as_traffic_are_not_repeated_for_a_call_either()
      throws IOException {
    assertEnds(search("limits", "--seeds=1"), 0, "the tests were unreliable", "1 broken");
  }

  @Test
  void a_crash_is_one_warning_which_only_strict_makes_a_failure() throws IOException {
    recoveryLimit = "1m";

    Result result = search("crashes", "--seeds=3");

    assertEnds(result, 0, "result: no failure, 1 warning", "fatal: the store is gone");
    assertThat(result.out()).containsOnlyOnce("WARNING  front crashes when a call to store fails");
    Path scenario = stack.scenarioIn("warnings");
    assertEnds(stack.run("recheck", scenario.toString(), "--runs=1"), 1, "still fails");
    assertEnds(search("crashes", "--seeds=1", "--strict"), 1, "FAILED  front crashes");
    assertEnds(search("crashes", "--seeds=1", "--known=" + scenario.getParent()), 0, "nothing new");
  }

  @Test
  void a_missing_time_out_is_a_warning() throws IOException {
    assertEnds(search("waits"), 0, "WARNING  front waits for store without a time-out");
  }

  @Test
  void an_item_that_a_broken_call_loses_is_a_failure() throws IOException {
    String write =
        "exec 3<>/dev/tcp/127.0.0.1/%s; printf 'PUT /notes/%%s HTTP/1.1\\r\\nContent-Length: 1\\r\\n\\r\\nx' $ID >&3; grep -q ' 200 ' <&3";
    Path script = Files.writeString(folder.resolve("write.sh"), write.formatted(stack.port()));

    assertEnds(
        search("planted", "--seeds=1", "--set=write=bash " + script, "--set=list=store: ls /data"),
        1,
        "FAILED  accepted work is lost after a call from front to store fails");
  }

  @Test
  void a_prepared_statement_is_named_by_its_sql_and_a_probe_is_no_call() throws IOException {
    others =
        "store:\n  command: "
            + perl(
                """
                $s = IO::Socket::INET->new(LocalPort => 8080, Listen => 9, ReuseAddr => 1); $SIG{PIPE} = $SIG{CHLD} = "IGNORE";
                while ($c = $s->accept) { next if fork; syswrite $c, "\\x0c\\0\\0\\1\\0\\7\\0\\0\\0" while sysread $c, $_, 999; exit }\
                """);
    String front =
        perl(
            """
            sub pg { pack("a N", $_[0], 4 + length $_[1]) . $_[1] } sub ask { $d && syswrite($d, $_[0]) && sysread $d, $x, 99 }
            $s = IO::Socket::INET->new(LocalPort => 8000, Listen => 9, ReuseAddr => 1); $SIG{PIPE} = "IGNORE";
            while ($c = $s->accept) { sysread $c, $line, 999;
            ask(pg("Q", "\\0")) or $d = IO::Socket::INET->new("store:8080"),
            ask(pg("P", "s1\\0BEGIN\\0\\0\\0") . pg("P", "s2\\0insert into notes values (1)\\0\\0\\0")), ask("\\x14\\0\\0\\0\\x16select a from pages");
            $ok = $line =~ /^PUT/ ? ask(pg("B", "\\0s1\\0") . pg("B", "\\0s2\\0 delete") . pg("S", "")) : ask("\\x0a\\0\\0\\0\\x17\\7\\0\\0\\0\\0");
            print $c "HTTP/1.1 ", $ok ? 200 : 502, " OK\\r\\nContent-Length: 0\\r\\n\\r\\n"; close $c }\
            """);

    assertEnds(searchWith(front, "--seeds=2"), 0, "2 broken");
    assertThat(stack.record().calls())
        .extracting(CallRow::title)
        .contains(
            "PUT /notes/*, call 1: front to store, INSERT notes",
            "GET /notes/*, call 1: front to store, SELECT pages")
        .noneMatch(title -> title.contains("PING"));
  }

  @Test
  void tests_that_cause_no_call_get_one_line() throws IOException {
    Result result =
        searchWith(
            perl(
                """
                $s = IO::Socket::INET->new(LocalPort => 8000, Listen => 9, ReuseAddr => 1);
                while ($c = $s->accept) { sysread $c, $_, 999; print $c "HTTP/1.1 200 OK\\r\\n\\r\\n"; close $c }\
                """));

    assertEnds(result, 2, "no call is broken, since the tests cause no call from");
  }

  @Test
  void ten_thousand_calls_and_a_gigabyte_are_bounded_and_the_server_sees_its_caller()
      throws IOException {
    others =
        "store:\n  command: "
            + perl(
                """
                $s = IO::Socket::INET->new(LocalPort => 8080, Listen => 9, ReuseAddr => 1); $SIG{PIPE} = "IGNORE";
                while ($c = $s->accept) { while (<$c>) {
                if (/^GET/) { print $c $c->peerhost, "\\n" } else { print $c "x" x 1e6 for 1 .. 1000; last } } close $c }\
                """);
    String front =
        perl(
            """
            $s = IO::Socket::INET->new(LocalPort => 8000, Listen => 9, ReuseAddr => 1); $SIG{PIPE} = "IGNORE";
            while ($c = $s->accept) { sysread $c, $line, 999; $n = 0; $ok = $d = IO::Socket::INET->new("store:8080");
            if ($ok && $line =~ /^PUT/) { $ok &&= print($d "GET\\n") && <$d> eq $d->sockhost . "\\n" for 1 .. 10000 }
            elsif ($ok) { print $d "SCAN\\n"; $n += $r while $r = sysread $d, $_, 1e6; $ok = $n == 1e9 }
            undef $d; print $c "HTTP/1.1 ", $ok ? 200 : 502, " OK\\r\\n\\r\\n"; close $c }\
            """);
    Path patient =
        Files.writeString(
            folder.resolve("test.sh"),
            Files.readString(PLANTED.resolve("call-test.sh")).replace("-rt 5", "-r"));
    stack.useScript(patient);

    assertEnds(searchWith(front, "--seeds=1"), 0, "only at the first 2,000 calls", "1 broken");
  }
}
