package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedChart.shell;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs {@code support/planted/outside.pl} in a network namespace of its own, which containers reach
 * by their default route.
 */
final class PlantedOutside implements AutoCloseable {
  private final long id = ProcessHandle.current().pid();
  private final String name = "outside" + id;
  private final String subnet = "198.18.%s.".formatted(id % 256);
  private final Path output;
  private final Process server;

  PlantedOutside(Path folder) throws IOException {
    Needs.that(
        Prerequisite.ROOT,
        shell("ip netns add %s && echo added".formatted(name)).equals("added"),
        "this user may not create a network namespace");
    String link =
        """
        ip link add %1$s type veth peer name inner netns %1$s && ip addr add %2$s1/30 dev %1$s && ip link set %1$s up &&
        ip -n %1$s addr add %2$s2/30 dev inner && ip -n %1$s link set inner up && echo linked\
        """
            .formatted(name, subnet);
    assertThat(shell(link)).isEqualTo("linked");
    output = folder.resolve("mails.txt");
    String program = PlantedFront.PLANTED.resolve("outside.pl").toString();
    server =
        new ProcessBuilder("ip", "netns", "exec", name, "perl", program, address())
            .redirectOutput(output.toFile())
            .start();
  }

  String address() {
    return subnet + 2;
  }

  /** Returns the recipient of each mail so far. */
  List<String> mails() throws IOException {
    List<String> lines = Files.readAllLines(output);
    assertThat(lines).startsWith("ready");
    return lines.subList(1, lines.size());
  }

  @Override
  public void close() throws IOException {
    server.destroyForcibly();
    shell("ip link del %s; ip netns del %1$s".formatted(name));
  }
}
