package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.process.JdkStatic;
import dev.ordeal.simulator.programs.Command;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each process has a JDK of its own, configured by its command line. */
class OwnJdkTests {
  /** Runs in the simulator's JVM, and prints the fields of the table that its JDK lacks. */
  static final class Missing {
    private Missing() {}

    public static void main(String[] arguments) throws ClassNotFoundException {
      for (JdkStatic row : JdkStatic.ALL) {
        Class<?> type =
            Class.forName(
                row.type().replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
        List<String> names = Stream.of(type.getDeclaredFields()).map(Field::getName).toList();
        row.fields().stream()
            .filter(field -> !names.contains(field))
            .forEach(field -> System.out.println(row.type() + "." + field));
      }
    }
  }

  @Test
  @Tag("java")
  void the_table_names_only_fields_that_the_jdk_has() throws Exception {
    assertThat(SimulatorTester.run(Missing.class, List.of())).isEmpty();
  }

  @Test
  @Tag("java")
  void no_process_sees_what_another_has_set_and_a_second_simulation_is_like_the_first()
      throws Exception {
    List<String> once =
        List.of(
            "start n1 JdkUser",
            "start n2 JdkUser",
            "wait 100",
            "start n1 JdkUser",
            "wait 100",
            "trace");
    List<String> lines =
        Script.run(
            Stream.of(once, List.of("again"), once).flatMap(List::stream).toArray(String[]::new));

    assertThat(lines).filteredOn(line -> line.endsWith(" is own")).hasSize(6 * 19);
    assertThat(lines).filteredOn(line -> line.matches("n2: .*: to its own log")).hasSize(2);
    assertThat(lines.subList(lines.size() / 2, lines.size()))
        .isEqualTo(lines.subList(0, lines.size() / 2));
  }

  @Test
  void the_options_of_a_command_count_for_its_process_only(@TempDir Path folder) throws Exception {
    Path agent = folder.resolve("agent.jar");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Command.class.getName());
    new JarOutputStream(Files.newOutputStream(agent), manifest).close();

    List<String> lines =
        Script.run(
            "options n1 --add-opens=java.base/java.nio=ALL-UNNAMED -Xmx64m -Xss1m"
                + " -XX:ActiveProcessorCount=8 -Duser.language=tr -Duser.timezone=Asia/Tokyo"
                + " -Dfile.encoding=ISO-8859-1 -Djava.net.preferIPv4Stack=true -javaagent:"
                + agent
                + "=transformed",
            "start n1 Command options",
            "start n2 Command options",
            "wait 100",
            "notes");

    assertThat(lines)
        .contains(
            "n1: class transformed",
            "n1: open true",
            "n1: [tr, Asia/Tokyo, ISO-8859-1]",
            "n1: 8 and 64",
            "n2: class as compiled",
            "n2: open false",
            "n2: 2 and 1024",
            "note: these options of java have no effect in the simulation:"
                + " -Xss1m -Djava.net.preferIPv4Stack")
        .doesNotContain("n2: [tr, Asia/Tokyo, ISO-8859-1]");
  }

  @Test
  void a_program_has_its_own_folder_loaders_and_threads_and_may_be_written_for_an_older_jdk()
      throws Exception {
    assertThat(
            Script.run(
                "start n1 Command files",
                "start n2 Command threads",
                "start n3 Command old",
                "wait 100",
                "notes"))
        .contains(
            "n1: renamed true",
            "n1: at home true",
            "n1: system true",
            "n1: same clock true",
            "n2: [other RUNNABLE]",
            "n2: only main true",
            "n2: main has 1",
            "n2: 1@n2",
            "n3: subjects null true",
            "note: the program's security manager is never asked, since JDK 25 has none");
  }
}
