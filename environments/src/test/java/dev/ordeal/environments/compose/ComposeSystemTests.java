package dev.ordeal.environments.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.MountSource;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.ComposeValues;
import dev.ordeal.environments.stack.RestartPolicy;
import dev.ordeal.history.text.Json;
import dev.ordeal.simulator.linux.ImageFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Reads what the versions of Compose print. */
class ComposeSystemTests {
  private static final ImageConfig IMAGE =
      new ImageConfig(
          List.of("entry"),
          List.of("serve"),
          Map.of("A", "1", "B", "2"),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of("/data"),
          List.of(),
          Optional.empty(),
          Map.of());

  private static JsonNode config(String service) throws IOException {
    String volumes =
        "{'ram': {'driver_opts': {'type': 'tmpfs'}}, 'mine': {'external': true}, 'nfs': {'driver_opts': {'device': ':/a'}}}";
    return Json.JSON.readTree(
        "{'services': {'db': {%s}}, 'volumes': %s}".formatted(service, volumes).replace('\'', '"'));
  }

  private static ComposeService service(String keys) throws IOException {
    return ComposeSystem.of(config(keys)).stack().services().get(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'devices': ['/dev/kvm']                    | 'devices'
          'a_later_key': 1                           | 'a_later_key'
          'network_mode': 'host'                     | 'network_mode: host'
          'platform': 'linux/arm64'                  | 'platform: linux/arm64'
          'healthcheck': {'later': 1}                | 'healthcheck.later'
          'volumes': ['/proc:/host:rw']              | /proc
          'volumes': ['ram:/data:rw'], 'scale': 2    | shared
          'volumes': ['nfs:/data:rw']                | 'device'
          'networks': {'a': {'ipv6_address': '::2'}} | 'networks.a.ipv6_address'
          """)
  void what_cannot_be_simulated_is_refused_by_name(String keys, String name) throws IOException {
    JsonNode config = config(keys);

    assertThatThrownBy(
            () -> {
              ComposeKeys.check(config);
              ComposeSystem.of(config).mountedPaths();
            })
        .isInstanceOf(NotSimulatedException.class)
        .hasMessageContainingAll("service db", name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'mem_limit': '1g'                         | (mem_limit)
          'ulimits': {'nofile': 9, 'nproc': 9}      | (ulimits.nproc)
          'extra_hosts': ['h=host-gateway']         | host-gateway
          'extra_hosts': {'h': 'host-gateway'}      | host-gateway
          'volumes': ['/var/run/docker.sock:/d:rw'] | refuses every connection
          'volumes': ['mine:/data:rw']              | (volumes.mine.external)
          'volumes': ['v:/data:nocopy']             | nocopy
          'tmpfs': '/a:size=1m'                     | (the mount at /a)
          'networks': {'a': null, 'b': null}        | (several networks)
          """)
  void a_difference_from_docker_is_a_note(String keys, String words) throws IOException {
    assertThat(ComposeKeys.check(config(keys))).singleElement().asString().contains(words);
  }

  @Test
  void a_key_that_is_off_is_nothing() throws IOException {
    assertThat(ComposeKeys.check(config("'privileged': false, 'devices': [], 'x-own': 1")))
        .isEmpty();
  }

  private static ContainerSpec spec(String keys) throws IOException {
    ComposeSystem system = ComposeSystem.of(config(keys));
    CachedImage image =
        new CachedImage("sha256:0", IMAGE, new ImageFiles(Path.of("image"), Map.of()));
    return system.container(system.stack().replicas().get(0), any -> image, new Volumes());
  }

  @Test
  void a_service_overrides_its_image() throws IOException {
    assertThat(spec("'command': null").command()).containsExactly("entry", "serve");
    assertThat(spec("'command': 'a b'").command()).containsExactly("entry", "a", "b");
    assertThat(spec("'entrypoint': ['own']").command()).containsExactly("own");
    assertThat(spec("'entrypoint': [''], 'command': ['a']").command()).containsExactly("a");
    assertThat(spec("'environment': {'A': null, 'C': 3}").environment())
        .isEqualTo(Map.of("B", "2", "C", "3"));
  }

  @Test
  void a_restart_policy_counts_its_retries() throws IOException {
    RestartPolicy policy = service("'restart': 'on-failure:2'").restartPolicy();

    assertThat(List.of(policy.restarts(1, 1), policy.restarts(1, 2), policy.restarts(0, 0)))
        .containsExactly(true, false, false);
    assertThat(
            service("'deploy': {'restart_policy': {'condition': 'on-failure', 'max_attempts': 2}}")
                .restartPolicy())
        .isEqualTo(policy);
  }

  @Test
  void the_short_and_the_long_form_of_mounts_are_the_same() throws IOException {
    assertThat(mounts("['v:/data/:rw', '/home/a:/a:z,ro', '/b']"))
        .containsOnlyKeys("/a", "/b", "/data")
        .isEqualTo(
            mounts(
                """
                [{'type': 'volume', 'source': 'v', 'target': '/data'}, {'type': 'volume', 'target': '/b'},
                 {'type': 'bind', 'source': '/home/a', 'target': '/a', 'read_only': true}]
                """));
  }

  private static Map<String, MountSource> mounts(String volumes) throws IOException {
    ComposeSystem system = ComposeSystem.of(config("'volumes': " + volumes));
    return system.mounts().of(system.stack().replicas().get(0), any -> IMAGE.volumes());
  }

  @Test
  void splitting_a_command_undoes_each_way_of_quoting() {
    SplittableRandom random = new SplittableRandom(1);
    String letters = "ab '\"\\$#\n";
    for (int round = 0; round < 500; round++) {
      List<String> words =
          Stream.generate(() ->
                  random
                      .ints(random.nextInt(5), 0, letters.length())
                      .mapToObj(at -> letters.substring(at, at + 1))
                      .collect(Collectors.joining()))
              .limit(3)
              .toList();
      String line =
          words.stream()
              .map(word ->
                  random.nextBoolean()
                      ? "'" + word.replace("'", "'\\''") + "'"
                      : '"' + word.replaceAll("[\"\\\\]", "\\\\$0") + '"')
              .collect(Collectors.joining(" \n"));

      assertThat(ComposeValues.command(JsonNodeFactory.instance.stringNode(line))).contains(words);
    }
  }
}
