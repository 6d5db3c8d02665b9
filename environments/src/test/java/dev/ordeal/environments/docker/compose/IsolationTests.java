package dev.ordeal.environments.docker.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.yaml.Yaml;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a resolved Compose file is rewritten, in the forms of both Compose 1 and its successors. */
class IsolationTests {
  private static ComposeConfig isolated(String yaml, String... shared) throws EnvironmentException {
    ComposeConfig config =
        ComposeConfig.of(Yaml.parse("c.yml", "{" + yaml + "}"), Set.of("a", "b"));
    Sharing sharing = new Sharing(List.of(shared));
    Subnet taken = Subnet.parse("192.0.2.1/24", "network shop").orElseThrow();
    new ServiceIsolation(config, "p", sharing).apply(service -> true, List.of(taken.address()));
    new NetworkIsolation(config, "p", sharing, List.of(taken)).apply();
    new MountIsolation(config, "p", sharing);
    sharing.check();
    sharing.checkNames();
    return config;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          services: {a: {}}, networks: {default: {name: x, external: true}} | /networks | {"default":{}}
          services: {a: {}}, networks: {default: {driver: macvlan, ipam: {}}} | /networks | {"default":{}}
          services: {a: {}}, networks: {default: {ipam: {config: [{subnet: 192.0.0.0/16}]}}} | /networks | {"default":{}}
          services: {a: {}}, networks: {default: {ipam: {config: [{subnet: 192.0.3.0/24}]}}} | /networks/default/ipam/config/0/subnet | "192.0.3.0/24"
          services: {a: {network_mode: bridge, labels: {x: y}, pull_policy: always}} | /services/a | {"networks":{"default":{}}}
          services: {a: {container_name: c, networks: {n: null}}} | /services/a | {"networks":{"n":{"aliases":["c"]}}}
          services: {a: {container_name: c}, b: {network_mode: 'container:c'}} | /services/b | {"network_mode":"service:a"}
          services: {a: {container_name: c}, b: {volumes_from: ['container:c:ro']}} | /services/b/volumes_from | ["a:ro"]
          services: {a: {container_name: c}, b: {external_links: ['c:d']}} | /services/b/links | ["a:d"]
          services: {a: {build: {}, image: i}, b: {image: 'i:latest'}} | /services/b/image | "p-image-1"
          services: {a: {image: i}, b: {build: {context: c}, image: i}} | /services/a/build | {"context":"c"}
          services: {a: {build: {tags: [i]}}} | /services/a/build | {}
          services: {a: {ports: ['127.0.0.1:1:2/tcp', {published: 3, target: 4}]}} | /services/a | {"networks":{"default":{}},"expose":["2","4"]}
          services: {a: {expose: ['7-8', 9/udp], ports: ['1-2:3-4']}} | /services/a/expose | ["3","4","7","8","9/udp"]
          services: {a: {ports: ['9:9'], command: '--advertise a:9'}} | /services/a/expose | ["9"]
          services: {a: {volumes: [{type: volume, source: v}]}}, volumes: {v: {name: x}} | /volumes | {"v":{}}
          services: {a: {environment: {A: 1e3, B: 089, C: '1', D: 10, E: null}}} | /services/a/environment | {"A":"1e3","B":"089","C":"1","D":10,"E":null}
          """)
  void the_trial_gets_its_own(String yaml, String part, String expected) throws Exception {
    assertThat(isolated(yaml).root().at(part).toString()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          services: {a: {network_mode: host}} | host
          services: {a: {extra_hosts: ['h:host-gateway']}} | host
          services: {a: {environment: {DB: 'postgres://me@host.docker.internal:5432/dev'}}} | host
          services: {a: {command: [app, --db=Host.Containers.Internal]}} | host
          services: {a: {environment: {DB: 'redis://192.0.2.1:6379'}}} | host
          services: {a: {pid: 'container:c', external_links: [d]}} | c,d
          services: {a: {volumes_from: ['container:c:rw']}} | c
          services: {a: {volumes: ['/sys:/sys:rw']}} | /sys
          services: {a: {devices: ['/dev/watchdog:/dev/watchdog']}} | /dev/watchdog
          services: {a: {devices: [{source: /dev/ttyUSB0, target: /dev/modem}]}} | /dev/ttyUSB0
          services: {a: {devices: [/dev/bus/usb]}} | /dev/bus/usb
          services: {a: {devices: [/dev/dri/../mem]}} | /dev/dri/../mem
          services: {a: {volumes: ['/dev/tty:/dev/printer:ro']}} | /dev/tty
          services: {a: {ports: ['9:9'], environment: {ADVERTISED: 'A://a:8,B://localhost:9'}}} | 9
          services: {a: {volumes: ['v:/v']}}, volumes: {v: {name: p_v, driver: cloud}} | v
          services: {a: {volumes: ['v:/v']}}, volumes: {v: {driver_opts: {type: nfs, device: ':/x'}}} | v
          services: {a: {networks: {n: {ipv4_address: 192.0.2.2}}}}, networks: {n: {external: true, name: x}} | x
          """)
  void the_rest_is_refused_unless_it_is_shared(String yaml, String names) throws Exception {
    assertThatThrownBy(() -> isolated(yaml)).hasMessageEndingWith("--share " + names);
    assertThat(isolated(yaml, names.split(",", -1)).services()).containsKey("a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "devices: [/dev/fuse, '/dev/net/tun:/dev/net/tun', /dev/kvm]",
        "devices: [/dev/dri, /dev/dri/renderD128, /dev/nvidia0, nvidia.com/gpu=all]",
        "volumes: ['/dev/urandom:/dev/random', '/dev/null:/app/.env']"
      })
  void a_device_that_holds_nothing_of_the_users_needs_no_sharing(String keys) throws Exception {
    assertThat(isolated("services: {a: {%s}}".formatted(keys)).services()).containsKey("a");
  }

  @Test
  void a_socket_is_refused_even_if_it_is_read_only(@TempDir Path folder) throws Exception {
    Path socket = folder.resolve("s");
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(socket));
      assertThatThrownBy(() -> isolated("services: {a: {volumes: ['%s:/s:ro']}}".formatted(socket)))
          .hasMessageEndingWith("--share " + socket);
    }
  }

  @Test
  void fixed_addresses_in_a_subnet_that_is_taken_are_refused() {
    String yaml =
        """
        services: {a: {networks: {n: {ipv4_address: 192.0.2.2}}}},
        networks: {n: {ipam: {config: [{subnet: 192.0.2.0/25}]}}}
        """;
    assertThatThrownBy(() -> isolated(yaml))
        .hasMessageContaining("192.0.2.0/25, which network shop uses");
  }

  @Test
  void a_volume_is_shared_by_its_exact_name() throws Exception {
    String yaml = "services: {a: {volumes: ['v:/v']}}, volumes: {v: {name: data}}";
    assertThat(isolated(yaml, "data").root().at("/volumes/v").toString())
        .isEqualTo("{\"name\":\"data\",\"external\":true}");
    assertThatThrownBy(() -> isolated(yaml, "dta"))
        .hasMessageContaining("nothing called 'dta', only data");
  }

  @Test
  void a_password_with_a_dollar_sign_is_known_before_a_service_starts() throws Exception {
    isolated("services: {a: {environment: {DB_PASSWORD: 'made$$up-77'}}}");

    assertThat(Secrets.masked("using made$up-77")).isEqualTo("using " + Secrets.MASK);
  }
}
