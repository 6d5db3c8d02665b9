package org.example.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.images.builder.Transferable;

/** Tests with Testcontainers, which another test runs. */
public class ContainerExamples {
  private static final String IMAGE = "debian:bookworm-slim";

  /** Answers each request with the number of all requests so far. */
  private static final String COUNTER =
      """
      use IO::Socket::INET;
      $server = IO::Socket::INET->new(LocalPort => 80, Listen => 9, ReuseAddr => 1);
      syswrite STDERR, "listening\\n";
      while ($client = $server->accept) {
        next unless sysread $client, $request, 999;
        open FILE, ">>/count"; syswrite FILE, "x";
        syswrite $client, -s FILE;
        close $client;
      }
      """;

  private static final Network NETWORK = Network.newNetwork();
  private static final GenericContainer<?> SERVER =
      new GenericContainer<>(IMAGE)
          .withCopyToContainer(Transferable.of(COUNTER), "/srv/counter.pl")
          .withCommand("perl", "/srv/counter.pl")
          .withEnv("WHO", "me")
          .withNetwork(NETWORK)
          .withNetworkAliases("counter")
          .withExposedPorts(80);

  static {
    System.out.println("The class is set up.");
    SERVER.start();
  }

  private static Service counter;

  @BeforeAll
  static void takeWorld(World world) {
    counter = world.service(SERVER);
  }

  private static String count() throws IOException {
    try (Socket socket = new Socket(SERVER.getHost(), SERVER.getMappedPort(80))) {
      socket.setSoTimeout(1_000);
      socket
          .getOutputStream()
          .write("POST /count?key=hidden HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      return Character.toString(new DataInputStream(socket.getInputStream()).readByte());
    }
  }

  @SimulationTest(seeds = 2)
  void works_as_on_docker() throws Exception {
    assertEquals("1", count());
    assertEquals("listening\n", SERVER.getLogs(OutputFrame.OutputType.STDERR));
    assertEquals("", SERVER.getLogs(OutputFrame.OutputType.STDOUT));
    var ran = SERVER.execInContainer("sh", "-c", "echo $WHO; echo no >&2; exit 3");
    assertEquals(
        List.of("me\n", "no\n", 3), List.of(ran.getStdout(), ran.getStderr(), ran.getExitCode()));
    try (GenericContainer<?> client = new GenericContainer<>(IMAGE)) {
      client
          .withNetwork(NETWORK)
          .withCommand("bash", "-c", "exec 3<>/dev/tcp/counter/80; echo >&3; cat <&3")
          .withStartupCheckStrategy(new OneShotStartupCheckStrategy())
          .start();
      assertEquals("2", client.getLogs());
    }
    counter.restart();
    assertEquals("3", count());
    assertEquals(3, SERVER.copyFileFromContainer("/count", InputStream::readAllBytes).length);
    SERVER.getDockerClient().restartContainerCmd(SERVER.getContainerId()).exec();
    Wait.forLogMessage("listening\n", 3).waitUntilReady(SERVER);
    SERVER.getDockerClient().pauseContainerCmd(SERVER.getContainerId()).exec();
    assertThrows(SocketTimeoutException.class, ContainerExamples::count);
  }

  @SimulationTest(seeds = 1)
  void has_the_usual_date(World world) throws Exception {
    assertEquals("2026-01-01", SERVER.execInContainer("date", "+%F").getStdout().strip());
  }

  @SimulationTest
  void retries_blindly(World world) {
    world.faults("reset");
    List<String> counts = new ArrayList<>();
    world.eventually(() -> counts.add(count()));
    assertEquals(List.of("1"), counts);
  }

  @SimulationTest(seeds = 1)
  void builds_its_image(World world) {
    String file =
        "FROM "
            + IMAGE
            + "\nARG WORD\nENV SAID=$WORD\nHEALTHCHECK CMD test -e /up\nCMD echo $SAID; sleep 5; touch /up; sleep 999";
    try (GenericContainer<?> built =
        new GenericContainer<>(
            new ImageFromDockerfile()
                .withFileFromString("Dockerfile", file)
                .withBuildArg("WORD", "hello"))) {
      built.waitingFor(Wait.forHealthcheck()).start();
      assertEquals("hello\n", built.getLogs());
    }
  }

  @SimulationTest
  void asks_for_privileges(World world) {
    new GenericContainer<>(IMAGE).withPrivilegedMode(true).start();
  }

  @Disabled("by its annotation")
  @SimulationTest
  void is_disabled(World world) {
    throw new AssertionError();
  }

  @EnabledIfSystemProperty(named = "absent", matches = "x")
  @SimulationTest
  void is_not_enabled(World world) {
    throw new AssertionError();
  }

  @SimulationTest(seeds = 1)
  void has_an_engine_that_does_what_it_acknowledges() throws Exception {
    var docker = SERVER.getDockerClient();
    for (int round = 0; round < 2; round++) {
      try (GenericContainer<?> shell = new GenericContainer<>(IMAGE)) {
        shell
            .withCommand("bash")
            .withCreateContainerCmdModifier(create ->
                create
                    .withTty(true)
                    .getHostConfig()
                    .withCapAdd(Capability.IPC_OWNER)
                    .withBinds(Bind.parse("kept:/data"), Bind.parse("/absent/docker.sock:/engine")))
            .start();
        assertEquals(
            0,
            shell.execInContainer("sh", "-c", "test -S /engine && mkdir /data/once").getExitCode());
        assertEquals(2, shell.execInContainer("getent", "hosts", "counter").getExitCode());
        docker
            .connectToNetworkCmd()
            .withNetworkId(NETWORK.getId())
            .withContainerId(shell.getContainerId())
            .exec();
        assertEquals(0, shell.execInContainer("getent", "hosts", "counter").getExitCode());
        assertEquals(
            2,
            docker
                .inspectNetworkCmd()
                .withNetworkId(NETWORK.getId())
                .exec()
                .getContainers()
                .size());
        assertThrows(ConflictException.class, docker.removeVolumeCmd("kept")::exec);
        assertThrows(
            ConflictException.class, docker.removeContainerCmd(shell.getContainerId())::exec);
      }
      docker.removeVolumeCmd("kept").exec();
    }
    assertThrows(DockerException.class, docker.removeNetworkCmd(NETWORK.getId())::exec);
  }
}
