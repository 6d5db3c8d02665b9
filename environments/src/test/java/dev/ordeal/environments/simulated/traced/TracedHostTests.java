package dev.ordeal.environments.simulated.traced;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.VirtualLoop;
import dev.ordeal.environments.stdio.NodeProgram;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TracedHostTests {
  private List<String> warnings = List.of();
  @TempDir private Path directory;

  @BeforeEach
  void needs_linux() {
    Needs.check(Prerequisite.TRACING, EnvironmentException.class, TracedHost::check);
  }

  @Test
  void random_numbers_of_a_shell_depend_on_the_seed_only() throws Exception {
    String program = "echo $SRANDOM; read";

    assertThat(linesAtStart(program, 1))
        .isEqualTo(linesAtStart(program, 1))
        .isNotEqualTo(linesAtStart(program, 2));
  }

  /** Stored scenarios may need these numbers to fail. */
  @Test
  void numbers_from_the_clock_and_process_id_are_the_same_with_every_seed() throws Exception {
    String program = "echo $RANDOM; read";

    assertThat(linesAtStart(program, 1)).hasSize(1).isEqualTo(linesAtStart(program, 2));
  }

  /** Scripts that start the right version of a language do so. */
  @Test
  void a_program_that_waits_for_its_children_is_not_at_rest() throws Exception {
    String children = "for i in {1..20}; do x=$(echo $i | cat | cat); done; echo done; read";

    assertThat(linesAtStart(children)).containsExactly("done");
  }

  @Test
  void a_real_server_is_not_reached_and_the_first_try_is_told() throws Exception {
    try (ServerSocketChannel real = ServerSocketChannel.open()) {
      real.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
          .configureBlocking(false);
      int port = real.socket().getLocalPort();
      linesAtStart("id -un; read");
      assertThat(warnings).isEmpty();

      assertThat(
              linesAtStart(
                  "for kind in tcp udp; do echo hello >/dev/$kind/127.0.0.1/%s || echo refused; done; read"
                      .formatted(port)))
          .containsExactly("refused", "refused");

      assertThat(warnings)
          .singleElement()
          .asString()
          .startsWith("n0 tried to dial the real address 127.0.0.1:" + port);
      assertThat(real.accept()).isNull();
    }
  }

  @Test
  void a_program_reaches_its_own_socket() throws Exception {
    String program =
        """
        $own = IO::Socket::INET->new(Listen => 1);
        print IO::Socket::INET->new("127.0.0.1:" . $own->sockport) ? "reached\\n" : "refused\\n";
        """;

    assertThat(linesAtStart("perl -MIO::Socket::INET -e '%s'; read".formatted(program)))
        .containsExactly("reached");
  }

  /** Returns what a program in bash has written when it first comes to rest. */
  private List<String> linesAtStart(String program) throws Exception {
    return linesAtStart(program, 1);
  }

  private List<String> linesAtStart(String program, long seed) throws Exception {
    Files.createDirectories(directory.resolve(WorkDirectory.DATA));
    List<String> lines = new ArrayList<>();
    try (TracedHost host = new TracedHost(new VirtualLoop(), seed)) {
      host.program("n0", List.of("bash", "-c", program), directory)
          .start(
              new NodeProgram.Listener() {
                @Override
                public void wrote(String line) {
                  lines.add(line);
                }

                @Override
                public void ended(String how) {}
              });
      warnings = host.warnings();
      return List.copyOf(lines);
    }
  }

  @Test
  void a_program_in_an_endless_loop_is_ended_and_named() throws Exception {
    Files.createDirectory(directory.resolve(WorkDirectory.DATA));
    List<String> endings = new ArrayList<>();
    try (TracedHost host = new TracedHost(new VirtualLoop(), 1, Duration.ofMillis(100))) {
      NodeProgram program =
          host.program("n0", List.of("sh", "-c", "while :; do :; done"), directory);

      program.start(
          new NodeProgram.Listener() {
            @Override
            public void wrote(String line) {}

            @Override
            public void ended(String how) {
              endings.add(how);
            }
          });

      assertThat(endings).singleElement().asString().startsWith("signal 9");
      assertThat(host.failure()).get().asString().contains("n0", "endless loop");
    }
  }
}
