package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class OrdealTests {
  @TempDir private Path directory;

  private static Result run(String... arguments) {
    return Result.of(arguments);
  }

  private Path history(String... lines) throws IOException {
    return Files.write(directory.resolve("history.jsonl"), List.of(lines));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          test --nodes many           | --nodes: expected a whole number from 1 to 99, found 'many'
          test --nodes 0              | --nodes: expected a whole number from 1 to 99, found '0'
          test --clients 0            | --clients: expected a whole number from 1 to 10000, found '0'
          test --rate -1              | --rate: expected a number from 0.001 to 1000000, found '-1'
          test --rate 1e-300          | --rate: expected a number from 0.001 to 1000000, found '1e-300'
          test --rate 1e308           | --rate: expected a number from 0.001 to 1000000, found '1e308'
          test --keys 2147483647      | --keys: expected a whole number from 1 to 1000000, found '2147483647'
          test --name ../x            | trial name "../x" cannot name a directory
          test --time-limit 999999999h | --time-limit: invalid duration '999999999h': the maximum is 8760h
          check --timeout 8761h nothing | Invalid value for option '--timeout': invalid duration '8761h': the maximum is 8760h
          explore --time-limit 999999999h | Invalid value for option '--time-limit': invalid duration '999999999h': the maximum is 8760h
          test --nemesis all,kill     | --nemesis: 'all' cannot be combined with other faults: found 'all,kill'
          test --keys 0               | --keys: expected a whole number from 1 to 1000000, found '0'
          test --time-limit 60        | --time-limit: invalid duration '60': add a unit, e.g. 60s
          test --time-limit 0s        | --time-limit: expected a duration above zero such as 500ms, 60s, 5m or 8h, found '0s'
          test --node ./none --workload echo --consistency-models serializable | unknown setting 'level' (available: node, latency,
          test --node ./none --concurrency many | --concurrency: expected a number of clients such as 10, or 2n for two at each node, found 'many'
          test --concurrency 2n       | --concurrency, --consistency-models and --log-… need --node; the number of clients is --clients
          help tset                   | unknown command 'tset'; did you mean test?
          test --project x            | --project needs --target, whose client tests the services
          test --project x --on sim   | --project runs on docker: leave out --on sim
          test --compose x --target paxos | cannot read x: there is no such file
          test compose.yml            | unexpected argument 'compose.yml'; a system is chosen with --target, a program with --node; a Compose file is tested
          test surplus                | unexpected argument 'surplus'
          test --node ./none --workload set | nodes on stdin and stdout need -w with one of echo, unique-ids,
          test --node ./none -w echo  | the program ./none does not exist
          test --node no-such-node -w echo | the program no-such-node is neither a file here nor on the PATH
          test --node bash            | nodes on stdin and stdout need -w with one of echo, unique-ids,
          test --engines a:2376       | --engines: expected the address of a container engine, as in tcp://host:2376,
          clean --engines tcp://a     | --engines: expected the address of a container engine, as in tcp://host:2376,
          test --on local --engines tcp://a:2376 | --engines: environment local has no settings, so [engines] cannot be set
          test --on sim --nemesis partition:machine-link | the fault 'partition' needs several machines:
          test --on sim --nemesis kill:machine | the fault 'kill' needs several machines: name their container engines with --engines
          test --on moon              | --on: unknown environment 'moon' (available: sim, local, docker)
          test --on dcoker            | --on: unknown environment 'dcoker'; did you mean docker? (available: sim, local, docker)
          test --target etcd          | --target: unknown target 'etcd' (available: paxos, stdio)
          test --workload stack       | --workload: unknown workload 'stack' (available: register, set, append, counter, queue, lock, bank, unique-ids, monotonic, eventual, append-txn, register-txn, write-skew, bank-txn, echo, broadcast, g-set, g-counter, pn-counter, lin-kv, kafka, watch)
          test --nemesis flood        | --nemesis: unknown fault 'flood' (available: partition, kill, pause, delay,
          test --nemesis kil          | --nemesis: unknown fault 'kil'; did you mean kill? (available: partition,
          test --set partitoins=2     | unknown setting 'partitoins'; did you mean partitions? (available: partitions,
          test --set partitions=many  | partitions: expected a whole number from 1 to 64, found 'many'
          test --classpath no.jar     | --classpath: no such file or directory: no.jar
          list fautls                 | unknown topic 'fautls'; did you mean faults?
          test --nemesis kill:some    | --nemesis: unknown kind of kill 'some': there are one, minority, majority, leader, followers, all
          test --values big           | --values: expected unique or small, found 'big'
          test --frobnicate           | Unknown option: '--frobnicate'
          check                       | Missing required parameter: 'FILE'
          check --timeout 0s nothing  | --timeout: the time budget must be positive, not PT0S
          check --model graph nothing | there is no model "graph"; there are cas-register, counter, fenced-mutex
          check --engine steam nothing | Invalid value for option '--engine': there is no engine 'steam': there are auto, search, monitor, knossos, all
          check --witness w a b       | --witness takes the proof of one history, not of 2
          serve --store no-such-store | the run store does not exist: no-such-store
          serve --port 65536          | --port must be 0 to 65535, not 65536
          serve --port http           | Invalid value for option '--port': 'http' is not an int
          verify no-such-file nothing | cannot read nothing: there is no such file
          verify no-such-file         | Missing required parameter: 'WITNESS'
          check no-such-file          | cannot read no-such-file: there is no such file
          test --on sim --plant M99   | --plant: plant: unknown bug 'M99'; did you mean M09? (available: F01, F02, M01
          test --on sim --heal some   | --heal: expected all, core, or nodes with their fate such as n4:dead,n5:cut; found 'some'
          frobnicate                  | unknown command 'frobnicate' (see
          run                         | unknown command 'run'; did you mean test?
          chekc x                     | unknown command 'chekc'; did you mean check?
          --on sim                    | Unknown options: '--on', 'sim'; a command comes first
          test --faults kill          | Unknown option: '--faults'; did you mean --nemesis?
          test --duration=10s         | Unknown option: '--duration=10s'; did you mean --time-limit?
          test --nemsis kill          | Unknown option: '--nemsis'; did you mean --nemesis?
          test --partitions 2         | Unknown option: '--partitions'; did you mean --set partitions=VALUE?
          test --checker bank         | Unknown option: '--checker'; it is an option of check, report
          explore --on local          | --on: expected sim or docker, found 'local'
          test --on simulation        | --on: unknown environment 'simulation'; did you mean sim?
          test --target PAXOS         | --target: unknown target 'PAXOS'; did you mean paxos?
          test --values uniqe         | --values: expected unique or small, found 'uniqe'; did you mean unique?
          test --nemesis clock:drfit  | --nemesis: unknown kind of clock 'drfit': there are jump, drift, strobe, wall; did you mean drift?
          check --engine serch x      | Invalid value for option '--engine': there is no engine 'serch': there are auto, search, monitor, knossos, all; did you mean search?
          list paxso                  | unknown topic 'paxso'; did you mean paxos?
          test --target paxos --version 3.9.3 | --version prints the version of Ordeal, and must stand alone; that of a target is --set version=VERSION
          test --version=3.9.3        | Invalid value for option '--version'
          test -h localhost           | -h prints help, and takes no value: found 'localhost'
          test --on sim --store pom.xml | --store: pom.xml is no directory
          test --on sim --store pom.xml/runs | --store: cannot create pom.xml/runs:
          check -V x                  | --version prints the version of Ordeal, and must stand alone (see
          --version test              | --version prints the version of Ordeal, and must stand alone
          test --on sim --nodes 1 --nemesis partition | the fault 'partition' needs links between nodes
          """)
  void bad_arguments_are_one_line_and_exit_code_254(String arguments, String message) {
    Result result = run(arguments.strip().split(" +", -1));

    assertThat(result.err()).startsWith("ordeal: " + message);
    assertThat(result.err().lines()).hasSize(1);
    assertThat(result.out().lines().filter(line -> !line.startsWith("on "))).isEmpty();
    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
  }

  @Test
  void every_command_tells_the_version() {
    for (String command : Ordeal.COMMANDS) {
      if (!command.equals("help")) {
        assertThat(run(command, "--version")).isEqualTo(run("--version"));
      }
    }
    assertThat(run("--version").out()).startsWith("ordeal ");
  }

  @Test
  void list_explains_a_single_thing() {
    assertThat(run("list", "paxos").out())
        .startsWith("paxos ")
        .contains("workloads: register, set");
  }

  @Test
  void no_command_is_bad_arguments() {
    Result result = run();

    assertThat(result.err())
        .startsWith(
            "ordeal: a command is missing: test, explore, replay, recheck, explain, nightly, experiment,"
                + " findings, init, check, report, verify, generate, serve, bench, list, clean");
    assertThat(result.exitCode()).isEqualTo(254);
  }

  /** Usage texts are formats: a lone per cent sign makes picocli warn, and print them raw. */
  @Test
  void every_usage_text_is_a_format() {
    List<CommandLine.Model.CommandSpec> commands = new ArrayList<>();
    Ordeal.commandLine()
        .getSubcommands()
        .values()
        .forEach(each -> commands.add(each.getCommandSpec()));
    assertThat(commands).hasSizeGreaterThan(10);
    for (CommandLine.Model.CommandSpec command : commands) {
      List<String> texts = new ArrayList<>(List.of(command.usageMessage().footer()));
      texts.addAll(List.of(command.usageMessage().description()));
      command.options().forEach(option -> texts.addAll(List.of(option.description())));
      command.positionalParameters().forEach(each -> texts.addAll(List.of(each.description())));
      for (String text : texts) {
        assertThatCode(() -> String.format(Locale.ROOT, text))
            .as("%s: %s", command.name(), text)
            .doesNotThrowAnyException();
      }
    }
  }

  @Test
  void help_groups_options_by_task_and_loses_none() {
    assertThat(run("test", "--help-all").out())
        .containsSubsequence(
            "The system:", "--target", "The faults:", "--nemesis", "standard input", "--topology");
    String ofOrdeal = run("--help-all").out();
    String ofCheck = run("check", "--help-all").out();
    Ordeal.commandLine()
        .getSubcommands()
        .forEach((name, command) -> {
          boolean refersToCheck = List.of("report", "verify").contains(name);
          String help = run(name, "--help-all").out() + (refersToCheck ? ofCheck : "");
          assertThat(ofOrdeal).contains("\n  " + name + " ");
          assertThat(command.getCommandSpec().options())
              .filteredOn(each -> !each.hidden() && !each.usageHelp() && !each.versionHelp())
              .allSatisfy(
                  each -> assertThat(help.replace("[no-]", "")).contains(each.longestName()));
        });
  }

  @Test
  void short_help_shows_what_is_common_and_points_to_the_rest() {
    assertThat(run("--help").out())
        .contains("\n  explore ", "`ordeal --help-all` shows")
        .doesNotContain("bench");
    assertThat(run("test", "--help").out())
        .contains("--target=", "`ordeal test --help-all` shows")
        .doesNotContain("--plant=", "--topology");
    assertThat(run("help", "test")).isEqualTo(run("test", "-h"));
    assertThat(run("recheck", "--help")).isEqualTo(run("recheck", "--help-all"));
  }

  @Test
  void help_teaches_by_example() {
    assertThat(run("--help").out()).contains("Examples:", "ordeal test --on local");
    assertThat(run("test", "--help").out())
        .contains("--time-limit", "--nemesis", "--seed", "Examples:");
    assertThat(run("test", "--help").exitCode()).isZero();
  }

  @Test
  void check_says_valid_invalid_and_takes_the_worst_exit_code() throws IOException {
    Path good =
        history(
            "{\"index\":0,\"time\":1,\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"key\":\"k\",\"value\":1}",
            "{\"index\":1,\"time\":2,\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"key\":\"k\",\"value\":1}",
            "{\"index\":2,\"time\":3,\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"key\":\"k\",\"value\":null}",
            "{\"index\":3,\"time\":4,\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"key\":\"k\",\"value\":1}");
    Path bad = directory.resolve("bad.jsonl");
    Files.writeString(
        bad,
        Files.readString(good)
            .replace("\"read\",\"key\":\"k\",\"value\":1", "\"read\",\"key\":\"k\",\"value\":2"));

    assertThat(run("check", good.toString()).exitCode()).isZero();
    Result both = run("check", good.toString(), bad.toString());

    assertThat(both.exitCode()).isEqualTo(1);
    assertThat(both.out()).contains(good + ": valid: ", bad + ": invalid: ");
    Result json = run("check", "--json", good.toString(), bad.toString());
    assertThat(json.out().lines()).hasSize(2);
    assertThat(json.out().lines().toList().get(1))
        .startsWith("{\"file\":\"" + bad + "\",\"verdict\":\"invalid\"")
        .contains(
            "\"engine\":\"monitor and search\"", "\"operations\":2", "\"millis\":", "\"reason\":");
  }

  @Test
  void verify_accepts_the_proof_that_check_wrote_and_no_other() throws IOException {
    Path good =
        history(
            "{\"index\":0,\"time\":1,\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"key\":\"k\",\"value\":1}",
            "{\"index\":1,\"time\":2,\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"key\":\"k\",\"value\":1}",
            "{\"index\":2,\"time\":3,\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"key\":\"k\",\"value\":null}",
            "{\"index\":3,\"time\":4,\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"key\":\"k\",\"value\":1}");
    Path bad = directory.resolve("bad.jsonl");
    Files.writeString(
        bad,
        Files.readString(good)
            .replace("\"read\",\"key\":\"k\",\"value\":1", "\"read\",\"key\":\"k\",\"value\":2"));
    String proof = directory.resolve("proof.json").toString();
    String contradiction = directory.resolve("contradiction.json").toString();

    assertThat(run("check", good.toString(), "--witness", proof).exitCode()).isZero();
    assertThat(run("check", bad.toString(), "--witness", contradiction).exitCode()).isEqualTo(1);

    assertThat(run("verify", good.toString(), proof).out())
        .isEqualTo("accepted: valid: 1 key, each with an order\n");
    assertThat(run("verify", bad.toString(), contradiction).out())
        .isEqualTo("accepted: invalid: no order for 1 operation on key k\n");
    assertThat(run("verify", bad.toString(), contradiction).exitCode()).isZero();
    assertThat(run("verify", bad.toString(), proof).exitCode()).isEqualTo(1);
    assertThat(run("verify", bad.toString(), good.toString()).exitCode()).isEqualTo(254);
  }

  @Test
  void the_program_that_verifies_shares_no_code_with_the_one_that_decides() {
    com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses()
        .that()
        .resideInAPackage("dev.ordeal.check.proof..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.ordeal.check",
            "dev.ordeal.model..",
            "dev.ordeal.report..",
            "dev.ordeal.harness..",
            "dev.ordeal.runner..")
        .check(
            new com.tngtech.archunit.core.importer.ClassFileImporter()
                .withImportOption(
                    new com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests())
                .importPackages("dev.ordeal.check"));
  }

  @Test
  void a_line_break_in_a_key_or_value_begins_no_line() throws IOException {
    String event = "{\"process\":0,\"f\":\"read\",\"key\":\"k\\nx\",\"type\":";
    Path file = history(event + "\"invoke\"}", event + "\"ok\",\"value\":\"1\\nx\"}");

    assertThat(run("check", file.toString()).out())
        .contains("k\\nx = \"1\\nx\"")
        .doesNotContainPattern("\n *x");
  }

  @Test
  void a_malformed_history_is_file_line_and_reason() throws IOException {
    Path broken =
        history(
            "{\"index\":0,\"time\":1,\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"key\":\"k\",\"value\":1}",
            "{\"index\":1,\"time\":2,\"process\":3,\"type\":\"ok\",\"f\":\"write\",\"key\":\"k\",\"value\":1}");

    Result result = run("check", broken.toString());

    assertThat(result.exitCode()).isEqualTo(254);
    assertThat(result.err()).startsWith("ordeal: " + broken + ":2: ");
    assertThat(result.err().lines()).hasSize(1);
  }

  @Test
  void a_trial_of_a_planted_bug_is_written_down_as_such() throws IOException {
    Result result =
        run(
            ("test --on sim --plant M09 --nemesis kill:leader --time-limit 10s --seed 1 --json"
                    + " --store "
                    + directory)
                .split(" "));

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    String trial = Files.readString(directory.resolve("register/latest/trial.json"));
    assertThat(trial)
        .contains("\"plant\" : \"M09\"")
        .contains("--target paxos --plant M09 --nodes 5 ");
  }

  @Test
  void list_fits_on_a_screen_and_explains_a_topic() {
    Result all = run("list");
    assertThat(all.exitCode()).isZero();
    assertThat(all.out())
        .contains("sim", "local", "docker", "paxos", "register", "partition", "kill", "pause");
    assertThat(all.out().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);

    assertThat(run("list", "bugs").out())
        .containsPattern("M09 +a new leader ignores the entries that the promises report");
    assertThat(run("list", "targets").out()).contains("--set partitions=N");
    assertThat(run("list", "faults").out())
        .containsPattern("wipe .*\n.*`test` injects it only if it is named")
        .containsPattern("reset .*\n +on sim;")
        .containsPattern("action .*\n +on sim, local;")
        .contains("\nwalk ", "slow, full, eio on sim, local, docker", "wall on sim, local, docker");
  }
}
