package dev.ordeal.targetapi.maven;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resolves in a JVM with a home and a Maven of its own, whose mirror has nothing. */
class MavenSettingsTests {
  private final List<String> requests = new CopyOnWriteArrayList<>();
  @TempDir private Path home;
  private HttpServer mirror;

  static final class Resolve {
    private Resolve() {}

    public static void main(String[] arguments) {
      MavenResolver.resolve(List.of("dev.ordeal.absent:nothing:1.0"), List.of());
    }
  }

  @BeforeEach
  void serve() throws IOException {
    mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    mirror.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI().getPath());
          exchange.sendResponseHeaders(404, -1);
          exchange.close();
        });
    mirror.start();
  }

  @AfterEach
  void stop() {
    mirror.stop(0);
  }

  @Test
  void offline_in_the_settings_asks_nobody() throws Exception {
    settings(".m2", "<offline>true</offline>");

    assertThat(resolve()).contains("in offline mode");
    assertThat(requests).isEmpty();
  }

  @Test
  void the_settings_of_the_maven_on_the_path_count_too() throws Exception {
    settings("maven/conf", "");
    Path mvn = Files.createDirectories(home.resolve("maven/bin")).resolve("mvn");
    assertThat(Files.createFile(mvn).toFile().setExecutable(true)).isTrue();
    Files.createSymbolicLink(Files.createDirectory(home.resolve("bin")).resolve("mvn"), mvn);

    assertThat(resolve()).contains("cannot resolve the class path");
    assertThat(requests).contains("/dev/ordeal/absent/nothing/1.0/nothing-1.0.pom");
  }

  private void settings(String folder, String more) throws IOException {
    Files.writeString(
        Files.createDirectories(home.resolve(folder)).resolve("settings.xml"),
        """
        <settings>%s<mirrors><mirror>
          <id>empty</id><mirrorOf>*</mirrorOf><url>http://127.0.0.1:%d</url>
        </mirror></mirrors></settings>
        """
            .formatted(more, mirror.getAddress().getPort()));
  }

  private String resolve() throws IOException {
    ProcessBuilder java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + home,
                "-cp",
                System.getProperty("java.class.path"),
                Resolve.class.getName())
            .redirectErrorStream(true);
    java.environment().clear();
    java.environment().put("PATH", home.resolve("bin").toString());
    return new String(java.start().getInputStream().readAllBytes(), UTF_8);
  }
}
