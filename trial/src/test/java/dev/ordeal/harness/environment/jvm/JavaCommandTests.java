package dev.ordeal.harness.environment.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaCommandTests {
  @Test
  void a_command_is_taken_apart_and_tuning_is_left_out() {
    JavaCommand command =
        JavaCommand.parse(
            List.of(
                "/opt/jdk/bin/java",
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-Dport=1",
                "-Dflag",
                "-ea",
                "-da:org.example...",
                "--add-opens",
                "java.base/java.lang=ALL-UNNAMED",
                "-cp",
                "a.jar:b",
                "org.example.Main",
                "--data",
                "-Dnot.an.option"));
    assertThat(command)
        .isEqualTo(
            new JavaCommand(
                List.of(Path.of("a.jar"), Path.of("b")),
                "org.example.Main",
                Map.of("port", "1", "flag", ""),
                List.of("-ea", "-da:org.example..."),
                List.of("--data", "-Dnot.an.option")));
  }

  @Test
  void a_jar_names_its_main_class(@TempDir Path folder) throws IOException {
    Path jar = folder.resolve("server.jar");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, "org.example.Server");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    JavaCommand command = JavaCommand.parse(List.of("java", "-jar", jar.toString(), "x"));
    assertThat(command.mainClass()).isEqualTo("org.example.Server");
    assertThat(command.arguments()).containsExactly("x");
  }

  @Test
  void what_cannot_be_simulated_is_named() {
    assertThatThrownBy(() -> JavaCommand.parse(List.of("/usr/sbin/etcd", "--name", "n1")))
        .hasMessageContaining("started by etcd, but only Java programs can be simulated");
    assertThatThrownBy(() -> JavaCommand.parse(List.of("java", "-javaagent:x.jar", "Main")))
        .hasMessageContaining("java with -javaagent:x.jar, which cannot be simulated");
  }
}
