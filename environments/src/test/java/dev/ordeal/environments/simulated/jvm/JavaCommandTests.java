package dev.ordeal.environments.simulated.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.target.Launch;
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
  private static final Path HOME = Path.of("/nodes/n1");

  private static JavaCommand parse(String command) {
    return JavaCommand.parse(Launch.of(command.split(" ", -1)), HOME);
  }

  @Test
  void a_command_is_taken_apart_and_its_paths_begin_in_the_folder_of_the_node() {
    JavaCommand command =
        parse(
            "/opt/jdk/bin/java -Xmx64m -Dport=1 -Dflag -ea -da:org.example... -javaagent:x.jar=a"
                + " --add-opens java.base/java.lang=ALL-UNNAMED -cp /a.jar:b org.example.Main"
                + " --data -Dnot.an.option");

    assertThat(command.classPath()).containsExactly(Path.of("/a.jar"), HOME.resolve("b"));
    assertThat(command.mainClass()).isEqualTo("org.example.Main");
    assertThat(command.properties()).isEqualTo(Map.of("port", "1", "flag", ""));
    assertThat(command.assertions()).containsExactly("-ea", "-da:org.example...");
    assertThat(command.options())
        .contains(
            "-Xmx64m",
            "-javaagent:/nodes/n1/x.jar=a",
            "--add-opens=java.base/java.lang=ALL-UNNAMED");
    assertThat(command.arguments()).containsExactly("--data", "-Dnot.an.option");
  }

  @Test
  void options_come_from_argument_files_and_from_the_environment() {
    Launch launch =
        Launch.of("java", "@config/options", "@argument")
            .file("options", "# the heap\n-Xmx1g \"-Da=b c\" -Dd='e\\\n   f\\t'\nMain first")
            .environment("JAVA_TOOL_OPTIONS", "-ea");

    JavaCommand command = JavaCommand.parse(launch, HOME);

    assertThat(command.options()).containsExactly("-ea", "-Xmx1g", "-Da=b c", "-Dd=ef\t");
    assertThat(command.arguments()).isEqualTo(List.of("first", "@argument"));
  }

  @Test
  void a_jar_names_its_main_class_and_what_it_opens(@TempDir Path folder) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, "org.example.Server");
    manifest.getMainAttributes().putValue("Add-Opens", "java.base/java.io");
    new JarOutputStream(Files.newOutputStream(folder.resolve("server.jar")), manifest).close();

    JavaCommand command = JavaCommand.parse(Launch.of("java", "-jar", "server.jar", "x"), folder);

    assertThat(command.mainClass()).isEqualTo("org.example.Server");
    assertThat(command.options()).containsExactly("--add-opens=java.base/java.io=ALL-UNNAMED");
    assertThat(command.arguments()).containsExactly("x");
  }

  @Test
  void what_cannot_be_simulated_is_named() {

    assertThatThrownBy(() -> parse("java -p modules -m main"))
        .hasMessageContaining("java with -p, which cannot be simulated");
    assertThatThrownBy(() -> parse("java @missing Main")).hasMessageContaining("/nodes/n1/missing");
    assertThatThrownBy(() -> parse("java -cp")).hasMessageContaining("-cp, which needs a value");
  }
}
