package org.example.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.world.World;
import dev.ordeal.target.redis.Redis;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/**
 * Tests a counter on Spring Boot 4 and Redis. Its Netty has events of the flight recorder, and
 * reads the hosts file before Redis starts.
 */
final class SpringTickets {
  private static final ClassPath SPRING =
      ClassPath.maven("org.springframework.boot:spring-boot-starter-data-redis:4.1.1");

  /** The property by which the runs find the compiled program. */
  static final String PROPERTY = "tickets.classes";

  /** Compiles the program, whose libraries are not those of the tests, and returns its folder. */
  static Path compile(Path folder) throws IOException {
    Path source = Files.createDirectories(folder).resolve("Tickets.java");
    try (InputStream text = SpringTickets.class.getResourceAsStream("Tickets.java")) {
      Files.copy(text, source);
    }
    String libraries =
        SPRING.entries().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", libraries, source.toString()))
        .isZero();
    return folder;
  }

  void atomic(World world) throws IOException {
    givesEachNumberOnce(world, "atomic");
  }

  void racing(World world) throws IOException {
    givesEachNumberOnce(world, "racing");
  }

  private static void givesEachNumberOnce(World world, String way) throws IOException {
    ClassPath classes = SPRING.withFiles(Path.of(System.getProperty(PROPERTY)));
    world.start("app", Server.program(classes, "Tickets", way).port(80));
    world.start("cache", Redis.server());
    List<Socket> callers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      callers.add(new Socket(InetAddress.getAllByName("app")[0], 80));
    }
    for (Socket caller : callers) {
      caller.getOutputStream().write(0);
    }
    List<Integer> tickets = new ArrayList<>();
    for (Socket caller : callers) {
      try (caller) {
        tickets.add(caller.getInputStream().read());
      }
    }
    assertThat(tickets).as("answers").doesNotContain(-1);
    assertThat(tickets).as("twice").doesNotHaveDuplicates();
  }
}
