package dev.ordeal.environments.docker.compose;

import static dev.ordeal.targetapi.yaml.ComposeLimits.field;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.yaml.EnvFile;
import dev.ordeal.targetapi.yaml.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tells {@link Secrets} what a Compose project keeps outside of its YAML. */
final class ComposeSecrets {
  private static final int MOST_BYTES = 1 << 20;

  /** The exported variables, and those of each file. */
  private final List<Map<String, String>> variables = new ArrayList<>(List.of(System.getenv()));

  private final Path folder;

  ComposeSecrets(Path folder) {
    this.folder = folder;
    Stream.of(System.getenv().getOrDefault("COMPOSE_ENV_FILES", ".env").split(",", -1))
        .map(folder::resolve)
        .forEach(this::learnVariables);
  }

  /** Learns the passwords in the {@code .env} and in each {@code env_file} of one Compose file. */
  void learnEnvFiles(Path file, Value root) {
    learnVariables(file.resolveSibling(".env"));
    Stream.concat(field(root, "include"), definitions(root, "services"))
        .flatMap(each -> field(each, "env_file"))
        .flatMap(each -> each.isMapping() ? field(each, "path") : Stream.of(each))
        .forEach(name -> learnVariables(file.resolveSibling(name.scalar())));
  }

  private void learnVariables(Path file) {
    // Python's virtual environments are often folders with the name .env.
    if (Files.isRegularFile(file)) {
      for (String text : contents(file)) {
        Map<String, String> read = EnvFile.parse(text, System.getenv());
        Secrets.learn(read);
        variables.add(read);
      }
    }
  }

  /**
   * Learns the {@code secrets} in the output of {@code compose config}, and all values of the files
   * of variables. Those that name a service, an image or a file stay, since scenarios need them.
   */
  void learnContents(Value config, List<Path> files) {
    List<String> names = new ArrayList<>();
    field(config, "services")
        .filter(Value::isMapping)
        .forEach(all -> names.addAll(all.entries().keySet()));
    definitions(config, "services")
        .flatMap(each -> field(each, "image"))
        .forEach(each -> names.add(each.scalar()));
    files.forEach(file -> names.add(file.toAbsolutePath().normalize().toString()));
    names.add(String.join(":", files.stream().map(Path::toString).toList()));
    variables.stream()
        .skip(1)
        .forEach(read ->
            Secrets.learnAll(read, value -> names.stream().anyMatch(name -> name.contains(value))));
    for (Value secret : definitions(config, "secrets").toList()) {
      field(secret, "file")
          .flatMap(name -> contents(folder.resolve(name.scalar().replace("$$", "$"))).stream())
          .forEach(Secrets::rememberFile);
      field(secret, "environment")
          .flatMap(name -> variables.stream().map(each -> each.getOrDefault(name.scalar(), "")))
          .forEach(Secrets::rememberFile);
    }
  }

  private static Stream<Value> definitions(Value root, String section) {
    return field(root, section)
        .filter(Value::isMapping)
        .flatMap(all -> all.entries().values().stream());
  }

  /** Reads a file, or those of a folder. Whoever needs a missing one reports it. */
  private static List<String> contents(Path source) {
    List<String> contents = new ArrayList<>();
    if (Files.exists(source)) {
      try (Stream<Path> all = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          try (InputStream in = Files.newInputStream(file)) {
            contents.add(new String(in.readNBytes(MOST_BYTES), UTF_8));
          }
        }
      } catch (IOException | UncheckedIOException e) {
        System.err.println("warning: cannot read " + source + ", so its secrets are not masked");
      }
    }
    return contents;
  }

  /** Learns the secrets that a running container mounts from this machine. */
  static void learnMounted(InspectContainerResponse container) {
    Stream.ofNullable(container.getMounts())
        .flatMap(List::stream)
        .filter(mount -> String.valueOf(mount.getDestination()).startsWith("/run/secrets/"))
        .flatMap(mount -> Stream.ofNullable(mount.getSource()).map(Path::of))
        .filter(Path::isAbsolute)
        .flatMap(source -> contents(source).stream())
        .forEach(Secrets::rememberFile);
  }
}
