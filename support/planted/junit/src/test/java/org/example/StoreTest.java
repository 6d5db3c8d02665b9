package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.world.World;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.MountableFile;

class StoreTest {
  private static final String VARIANT = System.getProperty("variant");
  private static final String STORE = System.getProperty("store");

  @SimulationTest
  void server(World world) throws Exception {
    world.start("store", Server.command("perl", STORE, VARIANT, "notes", "8080").port(8080));
    assertKeepsNote(world, "store", 8080);
  }

  @SimulationTest
  void container(World world) throws Exception {
    try (GenericContainer<?> store = new GenericContainer<>("debian:bookworm-slim")) {
      store
          .withCopyFileToContainer(MountableFile.forHostPath(STORE), "/store.pl")
          .withCommand("perl", "/store.pl", VARIANT, "/data", "8080")
          .withExposedPorts(8080)
          .start();
      assertKeepsNote(world, store.getHost(), store.getFirstMappedPort());
    }
  }

  private static void assertKeepsNote(World world, String host, int port) throws Exception {
    ask(host, port, "PUT /note HTTP/1.1\r\nContent-Length: 2\r\n\r\nhi");
    world.faults("kill");
    Thread.sleep(5_000);
    world.heal();
    assertEquals("hi", ask(host, port, "GET /note HTTP/1.1\r\n\r\n"), "the note is lost");
  }

  private static String ask(String host, int port, String request) throws IOException {
    try (Socket socket = new Socket(host, port)) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return answer.substring(answer.lastIndexOf('\n') + 1);
    }
  }
}
