package dev.ordeal.targetapi.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.target.Survives;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.targetapi.yaml.FileException;
import dev.ordeal.targetapi.yaml.SchemaCase;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.targetapi.yaml.Yaml;
import dev.ordeal.workload.RegisterWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a target file may say, and how its mistakes are reported. */
class TargetFileTests {
  private static final String HTTP =
      """
      {"version": 1, "port": 80, "values": "numbers", "ready": "GET /health", "start-limit": "5s",
       "http": {"headers": {"Accept": "a/b"}, "fail": [429, {"status": 500, "contains": "busy"}],
         "setup": [{"request": "PUT /db"}],
         "read": {"request": "GET /${key}", "absent": 404, "value": "/v", "base64": true, "version": "ETag"},
         "read-local": {"request": "GET /${key}?stale"},
         "write": {"request": "PUT /${key}", "body": "${value}"},
         "cas": {"request": "POST /", "json": {"v": ["${value}"]}, "mismatch": {"status": 200, "json": {"/ok": false}}},
         "create": {"request": "POST /", "form": {"v": "${value}"}, "ok": 201}}}
      """;
  private static final String SQL =
      """
      {"port": 1, "sql": {"driver": "a:b:1", "url": "jdbc:x://${host}", "user": "u", "password": "p",
        "fail": ["57P03"], "setup": ["s"], "read": "r", "write": "w", "cas": "c", "create": "i",
        "read-local": "l", "isolation": "repeatable-read", "level": "snapshot-isolation", "append": "a"}}
      """;
  private static final String PROGRAM =
      """
      {"port": 1, "program": {"command": ["a", 1], "functions": ["add", "read"]},
       "node": {"command": ["b", "${port}"], "debian": ["c"], "peer-ports": [2], "user": "u",
         "environment": {"A": 1}, "files": {"a.conf": "${data}"}}}
      """;
  private static final String BUILT_IN =
      """
      {"built-in": "paxos", "port": 7, "ports": {"b": 8}, "node": {"command": ["b"], "image": "a/b:1"},
       "upgrade": {"image": "a/b:2"},
       "one-log": false, "survives": {"nodes": "one", "faults": ["kill", "disk:slow"]}}
      """;

  private static final String AWKWARD = "a: ${key} $${X} \\ $1 '\"";
  private static final Variables VARIABLES =
      new Variables(Map.of("PORT", "0081", "EMPTY", "", "PLAIN", "made-up-93", "WORD", AWKWARD));

  private static Target read(String yaml) {
    return TargetFile.of("t.yml", Yaml.parse("t.yml", yaml), Registry.load()::target, VARIABLES);
  }

  @Test
  void the_schema_says_what_the_reader_does() throws IOException {
    Target paxos = new PaxosTarget();
    String actions =
        """
        {"built-in": "paxos", "node": {"command": ["old"]},
         "upgrade": {"command": ["new"], "rollback": true},
         "maintenance": {"compact": {"request": "POST /compact"}}, "nodes": 3, "form": {"command": ["form"]},
         "members": {"change": {"command": ["change"]}, "join": ["--join"], "start-first": false}}
        """;
    String steps =
        """
        {"built-in": "paxos", "node": {"command": ["old"]}, "settings": {"mode": "safe", "size": 3},
         "promises": "sessions", "converges-within": "5s", "leader": {"request": "GET /", "value": "/leader"},
         "form": [{"request": "PUT /init", "port": 9, "on": "first", "keep": {"token": "/token"}}],
         "after-start": {"command": ["unseal"], "keep": {"id": {"pattern": "id=(.+)"}}}}
        """;
    SchemaCase schema =
        new SchemaCase(
            "target.schema.json",
            root -> TargetFile.of("t.yml", root, name -> paxos, VARIABLES),
            1);

    assertThat(
            schema.agreeOnChangesOf(List.of(HTTP, SQL, PROGRAM, BUILT_IN, actions, steps), 1_500))
        .isBetween(100, 1_000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {port: 1}                       | 1:1: give exactly one client
          {services: {a: {image: b}}}     | 1:1: this is a Compose file
          {built-in: '${NONE}'}           | 1:12: the environment variable NONE is not set
          {built-in: '${PORT:?}'}         | 1:12: expected ${PORT} or ${PORT:-default}
          {built-in: '${A:-${B}}'}        | 1:12: expected ${A} or
          {port: '${WORD}', http: 1}      | 1:8: expected a whole number from 1 to 65535, found the value of '${WORD}'
          {port: 1, sql: {driver: a.jar, url: '${host}', user: '${me}'}} | 1:54: there are no placeholders here
          {port: 1, sql: {append: a}}     | 1:25: this is for transactions: give their 'isolation' too
          {sql: {password: '${NONE}'}}    | 1:18: the environment variable NONE is not set
          {built-in: paxos, survives: {nodes: majority}} | 1:37: expected minority or one or all-but-one or nothing
          {built-in: paxos, survives: {faults: [kil]}} | 1:39: unknown fault 'kil'; did you mean kill?
          {built-in: paxos, form: {command: [a]}} | 1:25: this needs nodes that Ordeal starts
          {built-in: paxos, promises: eventual} | 1:29: this needs a time
          {built-in: paxos, settings: {plant: a}} | 1:37: 'plant' names something else
          {built-in: paxos, node: {command: [a]}, form: [{command: ['${id}'], keep: {id: /id}}]} | 1:59: unknown placeholder 'id'
          {built-in: paxo}                | 1:12: unknown target 'paxo'; did you mean paxos?
          {built-in: paxos, prot: 1}      | 1:19: unknown key 'prot'; did you mean port?
          {port: 1, http: {read: {request: 'GET /${ky}'}}} | 1:34: unknown placeholder 'ky'; did you mean key?
          {port: 1, http: {read: {request: 'GET /${key'}}} | 1:34: a placeholder lacks its }
          {port: 1, http: {read: {request: 'GET http://a/'}}} | 1:34: expected a method and a path
          {port: 1, http: {read: {request: 'GET /', body: 'k=${key}'}}} | 1:49: a value cannot be escaped
          {port: 1, sql: {driver: a.jar, url: 'jdbc:a://db'}} | 1:37: the URL must name the node
          {port: 1, sql: {driver: a.jar, url: '${host}', read: "k = '${key}'"}} | 1:54: ${key} is bound as a parameter
          """)
  void a_mistake_is_told_with_its_place(String yaml, String message) {
    assertThatThrownBy(() -> read(yaml))
        .isInstanceOf(FileException.class)
        .hasMessageStartingWith("t.yml:" + message);
  }

  @Test
  void a_setting_stays_text_and_keeps_the_settings_of_a_built_in_client() {
    Target file =
        read(
            "{built-in: paxos, settings: {word: a, size: 3}, nodes: '${size}', node: {command: [b, 'x${word}', '$${word}']}}");
    Target chosen = file.with(Map.of("partitions", 2)).with(Map.of("word", AWKWARD, "size", 5));

    assertThat(chosen.settings().changes())
        .isEqualTo(Map.of("word", AWKWARD, "size", 5L, "partitions", 2));
    assertThat(chosen.nodeNames(1)).hasSize(5);
    assertThat(((FileTarget) chosen).node().orElseThrow().command())
        .extracting(word -> word.fill(Map.of(), List.of()))
        .containsExactly("b", "x" + AWKWARD, "${word}");
  }

  @Test
  void a_fingerprint_names_the_variable_that_has_changed_without_its_value() {
    String yaml = "{built-in: paxos, node: {command: [a, '${PLAIN}', '${MODE:-safe}']}}";
    String recorded = Fingerprint.LABEL + " " + Fingerprint.of(read(yaml)).orElseThrow().text();
    Variables others = new Variables(Map.of("PLAIN", "made-up-93", "MODE", "fast"));

    assertThat(recorded).doesNotContain("made-up");
    assertThat(read("{built-in: paxos}").toString()).doesNotContain("made-up");
    assertThat(Fingerprint.differences(recorded, read(yaml))).isEmpty();
    assertThat(
            Fingerprint.differences(
                recorded,
                TargetFile.of("t.yml", Yaml.parse("t.yml", yaml), Registry.load()::target, others)))
        .containsExactly("NOT the same variables as recorded: MODE");
  }

  @Test
  void a_file_replaces_the_promises_of_its_built_in_with_those_that_it_states() {
    Target stated = read(BUILT_IN);

    assertThat(TargetAbilities.of(read("{built-in: paxos}")).survives())
        .contains(Survives.MINORITY);
    assertThat(TargetAbilities.of(stated).survives()).contains(Survives.ONE);
    assertThat(ExplorationSpace.of(stated, new RegisterWorkload(), Faults.BUILT_IN, "all").faults())
        .containsExactlyInAnyOrder("kill", "disk:slow");
  }

  @Test
  void a_client_that_cannot_be_made_is_refused_with_its_place() {
    assertThat(read("{port: 1, program: {command: [./none]}}").refusal("register"))
        .hasValueSatisfying(
            why -> assertThat(why).startsWith("t.yml:1:31: there is no executable"));
    assertThat(read(SQL.replace("a:b:1", "none.jar")).refusal("register"))
        .hasValueSatisfying(why -> assertThat(why).startsWith("t.yml:1:31: there is no file"));
  }

  @Test
  void a_built_in_client_keeps_its_functions_and_settings() {
    Target target = read(BUILT_IN).with(Map.<String, Object>of("plant", "M09"));

    assertThat(target.name()).isEqualTo("t.yml");
    assertThat(target.functions()).isEqualTo(new PaxosTarget().functions());
    assertThat(target.ports().get(0).number()).isEqualTo(7);
    assertThat(((FileTarget) target).nodePorts()).isEqualTo(Map.of("b", 8));
    assertThat(target.settings().changes()).containsEntry("plant", "M09");
  }

  @ParameterizedTest
  @ValueSource(strings = {"consul", "firebird", "mongodb"})
  void a_sample_has_at_most_25_lines(String name) throws IOException {
    Path file = Path.of("../samples/compose", name, "target.yml");

    assertThat(Registry.load().target(file.toString()).functions())
        .contains("read", "write", "cas");
    assertThat(Files.readAllLines(file)).hasSizeLessThanOrEqualTo(25);
  }

  @ParameterizedTest
  @CsvSource({"${PORT}, 81", "${PORT:-7}, 81", "${NONE:-7}, 7", "${EMPTY:-7}, 7"})
  void a_number_can_come_from_the_environment(String text, int port) {
    assertThat(read("built-in: paxos\nport: " + text).ports().get(0).number()).isEqualTo(port);
  }

  @Test
  void the_value_of_a_variable_arrives_as_it_is() {
    List<Value> texts =
        Yaml.parse("t.yml", "['${WORD}', '${PORT}', '${EMPTY}', '$${PORT}']")
            .withScalars(VARIABLES::filled)
            .list();
    List<String> expected = List.of(AWKWARD, "0081", "", "${PORT}");

    assertThat(setup("'${WORD}', '${PORT}', '${EMPTY}', '$${PORT}'")).isEqualTo(expected);
    assertThat(texts)
        .map(text -> Template.read(text, List.of("key")).fill(each -> "?"))
        .isEqualTo(expected);
  }

  @Test
  void the_value_of_a_variable_is_a_secret_whatever_its_name() {
    read("{port: 1, program: {command: [a, '${PLAIN}']}}");

    assertThat(Secrets.masked("GET /made-up-93")).isEqualTo("GET /" + Secrets.MASK);
  }

  private static List<String> setup(String statements) {
    Value file =
        Yaml.parse("t.yml", SQL.replace("\"s\"", statements)).withScalars(VARIABLES::filled);
    return SqlApi.read(file.entries().get("sql"), Path.of("."), List.of()).setup();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Dear ${NONE}", "x${Q7", "a${PORT!}", "SELECT $${1,2}$$, $${A}$$"})
  void a_text_without_placeholders_keeps_what_is_no_variable(String text) {
    assertThat(setup("'${PORT} " + text + "'")).containsExactly("0081 " + text);
    assertThat(read(SQL.replace("\"p\"", "'" + text + "'")).functions()).contains("read");
    assertThat(read(HTTP.replace("busy", text)).functions()).contains("read");
  }

  @Test
  void the_default_of_a_password_is_a_secret() {
    read(SQL.replace("\"p\"", "'${NONE:-made-up-94}'"));
    read("{port: 1, program: {command: [a, '${DB_TOKEN:-made-up-95}']}}");

    assertThat(Secrets.masked("made-up-94 made-up-95")).isEqualTo("[masked] [masked]");
  }
}
