package dev.ordeal.report.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTests {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Ddb.url=jdbc:x://h/d?password=§&ssl=true",
        "-Ddb.pwd=§ -Da=b",
        "Server=h;Pwd={§};User Id=u",
        "GET /k?access_token=§ HTTP/1.1",
        "PlainLoginModule required username=\"u\" password=\"§\";",
        "{\"jaas\":\"password=\\\"§\\\";\"}",
        "{\"apiKey\": \"§\", \"a\": 1}",
        "redis://:§@n1:6379",
        "amqp://u:§@n1/x",
        "nats://§@n1",
        "jdbc:oracle:thin:u/§@h",
        "u:§@tcp(h:3306)/d",
        "server --password § --port 1",
        "[server, --auth, §, -v]",
        "[\"--requirepass\", \"§\"]",
        "requirepass §\n",
        "sentinel auth-pass main §",
        "curl -u admin:§ h",
        "redis-cli -a § ping",
        "mysql -h n1 -p§",
        "Authorization: §",
        "{Authorization=[§]}",
        "sent Bearer § twice",
        "X-Api-Key: §",
        "Cookie: §",
        "{AWS_SECRET_ACCESS_KEY=§, A=b}",
        "ssl.key.password = §",
        "<password>§</password>",
        "CREATE USER u PASSWORD '§'",
        "CREATE USER u IDENTIFIED BY '§'",
        "SQLException: refused (token=§)."
      })
  void masks_a_secret_by_its_surroundings_and_nothing_else(String form) {
    String masked = form.replace("§", Secrets.MASK);

    assertThat(Secrets.masked(form.replace("§", "made-Up1"))).isEqualTo(masked);
    assertThat(Secrets.masked(masked)).isEqualTo(masked);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "password authentication failed for user \"u\"",
        "fencing token=17, key=k1",
        "auth: failed",
        "PWD=/",
        "HOME=/root OLDPWD=/srv/App PWD='/app'",
        "(using password: YES)",
        "--nemesis kill:leader@5s+1s --ops-per-key 5",
        "http://n1:80/a@b",
        "--password-file /run/p",
        "ssl.key.password = null",
        "BadCredentialsException: refused",
        "--no-password --port 1"
      })
  void leaves_what_is_no_secret(String text) {
    assertThat(Secrets.masked(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UID=u;PWD=", "UID=u; PWD=", "MYSQL_PWD="})
  void masks_a_password_that_looks_like_a_folder(String before) {
    assertThat(Secrets.masked(before + "/made-Up")).isEqualTo(before + Secrets.MASK);
  }

  @Test
  void masks_what_it_has_learned_anywhere_except_common_words() {
    Secrets.learn(
        Map.of(
            "STRIPE_KEY",
            "made up\"2",
            "url",
            "db://u:made%40up3@h",
            "PGPASSWORD",
            "postgres",
            "PWD",
            "/home/Some1"));
    Secrets.learn(List.of("server", "--token", "madeup4", "DB_PASS=made up 5"));

    assertThat(
            Secrets.masked(
                "made up\"2 made+up%222 made up\\\"2 made@up3 madeup4 made up 5 postgres /home/Some1"))
        .isEqualTo("[masked] ".repeat(6) + "postgres /home/Some1");
  }

  @Test
  void a_scenario_keeps_its_operations() {
    String scenario =
        "# --set pwd=§\ntarget t n=3 pwd=\"§\" jaas=\"M password=\\\"§\\\";\"\nat 1s c0 write k \"token=a\"\n";

    assertThat(SecretFiles.maskedScenario(scenario.replace("§", "a$1")))
        .isEqualTo(scenario.replace("§", Secrets.MASK));
  }

  @Test
  void files_keep_their_other_bytes_and_binary_data_stays(@TempDir Path nodes) throws IOException {
    String text = "\0ÿ\r\n\n" + "x".repeat(20_000) + " password=abc\r\nlast";
    Path data =
        Files.writeString(
            Files.createDirectories(nodes.resolve("n1/data")).resolve("wal"), text, ISO_8859_1);
    Path log = Files.copy(data, nodes.resolve("n1/node.log"));

    Path mounted =
        Files.createDirectories(nodes.resolve("n1/container/run/secrets")).resolve("pin");
    Files.writeString(mounted, "1234");

    SecretFiles.maskNodes(nodes);

    assertThat(mounted).usingCharset(UTF_8).hasContent(Secrets.MASK);
    assertThat(log).content(ISO_8859_1).isEqualTo(text.replace("abc", Secrets.MASK));
    assertThat(data).content(ISO_8859_1).isEqualTo(text);
  }

  @Test
  void the_name_of_an_etcd_cluster_is_no_secret() {
    Secrets.learn(List.of("etcd", "--initial-cluster-token", "etcd-cluster"));
    Secrets.learn("ETCD_INITIAL_CLUSTER_TOKEN", "etcd-cluster");

    assertThat(Secrets.masked("--compose etcd-cluster.yml"))
        .isEqualTo("--compose etcd-cluster.yml");
  }

  @Test
  void terminal_codes_hide_no_secret() {
    assertThat(
            Secrets.masked(
                "\033[36mpassword\033[0m=\033[1;35mmadeUpColour81x3\033(B\033[m \033]0;title\007ok"))
        .isEqualTo("password=[masked] ok");
  }
}
