package dev.ordeal.environments.docker.compose;

import static dev.ordeal.harness.Environments.compose;
import static dev.ordeal.harness.Environments.containers;
import static dev.ordeal.harness.assertj.OrdealAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ordeal.environments.docker.RunningContainers;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.ClientTarget;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;

/** Puts a container on trial that the test has started itself. */
@Tag("docker")
class RunningContainersTests {
  /** A store of registers. It keeps them in a file, unless its argument is another one. */
  private static final String STORE =
      """
      use IO::Socket::INET; use IO::Select;
      my ($file) = @ARGV; my %kept;
      if (open(my $in, '<', $file)) { while (<$in>) { chomp; my ($k, $v) = split / /; $kept{$k} = $v } }
      open(my $out, '>>', $file) or die; select((select($out), $| = 1)[0]);
      my $server = IO::Socket::INET->new(LocalPort => 7000, Listen => 50, ReuseAddr => 1) or die;
      my $all = IO::Select->new($server);
      while (my @ready = $all->can_read) {
        for my $one (@ready) {
          if ($one == $server) { my $new = $server->accept; $new->autoflush(1); $all->add($new); next }
          my $line = <$one>;
          if (!defined $line) { $all->remove($one); close $one; next }
          chomp $line; my ($f, $k, $v, $w) = split / /, $line;
          if ($f eq 'read') { print $one ($kept{$k} // 'none') . "\\n"; next }
          if ($f eq 'cas') {
            if (($kept{$k} // 'none') ne $v) { print $one "no\\n"; next }
            $v = $w;
          }
          $kept{$k} = $v; print $out "$k $v\\n"; print $one "yes\\n";
        }
      }
      """;

  @TempDir private Path runs;

  /** On the default bridge, another test's container can take the address of a killed one. */
  @AutoClose private final Network network = Network.newNetwork();

  @BeforeAll
  static void find_the_engine() {
    TestEngine.engine();
  }

  private GenericContainer<?> store(String file) {
    return new GenericContainer<>("debian:bookworm-slim")
        .withCommand("perl", "-e", STORE, file)
        .withNetwork(network)
        .withExposedPorts(7000);
  }

  /** Speaks to the store: a line for each request and answer. */
  private static final class StoreClient extends BlockingClient<Socket> {
    private final HostPort address;

    StoreClient(int process, HostPort address) {
      this.address = address;
    }

    @Override
    protected Socket connect() throws IOException {
      return new Socket(address.host(), address.port());
    }

    @Override
    protected Object execute(Socket store, Operation operation) throws Exception {
      String request = operation.f() + " " + operation.key();
      if (operation.value() instanceof List<?> pair) {
        request += " " + pair.get(0) + " " + pair.get(1);
      } else if (operation.value() != null) {
        request += " " + operation.value();
      }
      store.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
      String answer =
          new BufferedReader(new InputStreamReader(store.getInputStream(), StandardCharsets.UTF_8))
              .readLine();
      if (answer == null) {
        throw new IOException("connection closed");
      }
      if (answer.equals("no")) {
        throw new RefusedException("cas-mismatch");
      }
      if (operation.f().equals("read")) {
        return answer.equals("none") ? null : Long.valueOf(answer);
      }
      return operation.value();
    }
  }

  private static Trial trial(GenericContainer<?> store) {
    return trial(containers(store));
  }

  private static Trial trial(RunningContainers containers) {
    return Trial.named("my-store")
        .target(ClientTarget.of("my-store", 7000, StoreClient::new))
        .on(containers)
        .nemesis("kill,pause")
        .timeLimit(Duration.ofSeconds(8));
  }

  @Tag("nightly")
  @Test
  void a_store_that_keeps_its_data_passes_twice() throws Exception {
    try (GenericContainer<?> store = store("/data")) {
      store.start();

      assertThat(trial(store).seed(1).store(runs).run()).isLinearizable();
      // The second trial must not take data of the first one for wrong answers.
      assertThat(trial(store).seed(2).store(runs).run()).isLinearizable();
      assertTrue(store.isRunning(), "the container still runs");
    }
  }

  @Test
  void a_store_that_forgets_fails() throws Exception {
    try (GenericContainer<?> store = store("/dev/null")) {
      store.start();

      assertThat(trial(store).seed(1).store(runs).run()).isNotLinearizable();
    }
  }

  @Tag("nightly")
  @Test
  void containers_are_partitioned_and_delayed() throws Exception {
    try (GenericContainer<?> one = store("/data");
        GenericContainer<?> other = store("/data")) {
      one.start();
      other.start();

      Trial trial = trial(containers(one, other)).nemesis("partition@1s+1s,delay@4s+1s");
      assertThat(trial.timeLimit(Duration.ofSeconds(20)).rate(20).seed(1).store(runs).run())
          .history()
          .hasFault("partition")
          .hasFault("delay")
          .hasOnlyObservedFaults();
    }
  }

  /** Compose finds its containers by these labels, too. */
  @Test
  void services_of_a_compose_file_are_found_by_name() throws Exception {
    String project = "ordeal-" + ProcessHandle.current().pid();
    Map<String, String> labels = Map.of(ProjectContainers.PROJECT, project);
    try (GenericContainer<?> store = store("/data").withLabels(labels);
        GenericContainer<?> other = store("/data").withLabels(labels)) {
      store.withLabel(ProjectContainers.SERVICE, "store").start();
      other.withLabel(ProjectContainers.SERVICE, "other").start();

      Trial trial = trial(compose(project, "store")).timeLimit(Duration.ofSeconds(3));
      assertThat(trial.seed(1).store(runs).run()).isLinearizable();
      assertEquals(2, compose(project).nodes().orElseThrow());
      assertThatThrownBy(() -> compose(project, "stores"))
          .hasMessage(
              "service \"stores\" of Compose project \"%s\" has no running container; running services: [other, store]"
                  .formatted(project));
    }
    assertThatThrownBy(() -> compose(project))
        .hasMessageStartingWith("Compose project \"" + project + "\" has no running container");
  }

  @Test
  void a_container_that_does_not_run_is_refused() {
    try (GenericContainer<?> store = store("/data")) {
      assertThatThrownBy(() -> trial(store).seed(1).store(runs).run())
          .isInstanceOf(TrialException.class)
          .hasMessageContaining("a container is not running");
    }
  }
}
