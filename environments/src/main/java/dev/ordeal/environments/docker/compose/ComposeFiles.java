package dev.ordeal.environments.docker.compose;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.ShutdownHook;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.docker.cluster.EngineEndpoint;
import dev.ordeal.environments.stack.ComposeValues;
import dev.ordeal.history.text.Limits;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.installed.ProcessTree;
import dev.ordeal.targetapi.yaml.ComposeLimits;
import dev.ordeal.targetapi.yaml.EnvFile;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.targetapi.yaml.Yaml;
import dev.ordeal.workload.settings.Nearest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A Compose file, and the files that override it. Only Compose reads them.
 *
 * @param files at least one
 * @param leftOut the services that are not started
 * @param added the services that are started although their profile is off, with those that they
 *     depend on
 */
public record ComposeFiles(List<Path> files, List<String> leftOut, List<String> added) {
  private static final String WITH = "with:";
  private static final String WITHOUT = "without:";
  private static final List<List<String>> PROGRAMS =
      List.of(List.of("docker", "compose"), List.of("docker-compose"));

  /** The files that Compose looks for, in its order. */
  private static final List<String> USUAL_NAMES =
      List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  private static final List<String> OVERRIDES =
      List.of(
          "compose.override.yml",
          "compose.override.yaml",
          "docker-compose.override.yml",
          "docker-compose.override.yaml");

  /** The one of the programs that works. Each start of Compose 1 takes half a second. */
  private static volatile Optional<List<String>> installed = Optional.empty();

  /** Copies the lists. */
  public ComposeFiles {
    files = List.copyOf(files);
    leftOut = List.copyOf(leftOut);
    added = List.copyOf(added);
  }

  /** Has all services. */
  public ComposeFiles(List<Path> files) {
    this(files, List.of(), List.of());
  }

  /** Reads the value of {@code --compose}, such as {@code a.yml,b.yml,without:agent,with:tests}. */
  public static ComposeFiles parse(String text) {
    List<String> words = List.of(text.split(" *, *", -1));
    if (!isFile(words.get(0))) {
      throw new IllegalArgumentException("--compose needs a file first, as in compose.yml," + text);
    }
    return new ComposeFiles(
        words.stream().filter(ComposeFiles::isFile).map(Path::of).toList(),
        after(WITHOUT, words),
        after(WITH, words));
  }

  /** Returns the files that {@code docker compose up} reads in a folder, if it finds any. */
  public static Optional<ComposeFiles> foundFrom(Path folder) throws IOException {
    Path env = folder.resolve(".env");
    Map<String, String> variables = new TreeMap<>();
    if (Files.isRegularFile(env)) {
      variables.putAll(EnvFile.parse(new String(Files.readAllBytes(env), UTF_8), System.getenv()));
    }
    variables.putAll(System.getenv());
    String named = variables.getOrDefault("COMPOSE_FILE", "");
    if (!named.isEmpty()) {
      String separator = Pattern.quote(variables.getOrDefault("COMPOSE_PATH_SEPARATOR", ":"));
      return Optional.of(
          new ComposeFiles(Stream.of(named.split(separator)).map(folder::resolve).toList()));
    }
    Path parent = folder;
    for (int left = folder.toAbsolutePath().normalize().getNameCount(); left >= 0; left--) {
      Optional<Path> main = firstIn(parent, USUAL_NAMES);
      if (main.isPresent()) {
        return Optional.of(
            new ComposeFiles(
                Stream.concat(main.stream(), firstIn(parent, OVERRIDES).stream()).toList()));
      }
      parent = parent.resolve("..");
    }
    return Optional.empty();
  }

  private static Optional<Path> firstIn(Path folder, List<String> names) {
    return names.stream().map(folder::resolve).filter(Files::isRegularFile).findFirst();
  }

  private static boolean isFile(String word) {
    return !word.startsWith(WITHOUT) && !word.startsWith(WITH);
  }

  private static List<String> after(String prefix, List<String> words) {
    return words.stream()
        .filter(word -> word.startsWith(prefix))
        .map(word -> word.substring(prefix.length()))
        .toList();
  }

  /** Returns a copy that starts this service too. */
  public ComposeFiles with(String service) {
    return new ComposeFiles(
        files, leftOut, Stream.concat(added.stream(), Stream.of(service)).toList());
  }

  /** Returns the keys of the services of all profiles, unless they are left out. */
  public Map<String, ObjectNode> ofAllProfiles() throws EnvironmentException {
    return allOf(read("ordeal", true)).services();
  }

  /** Returns what Compose would start as this project if all profiles were on. */
  ComposeConfig withAllProfiles(String project) throws EnvironmentException {
    return allOf(read(project, true)).without(leftOut);
  }

  private ComposeConfig allOf(Value config) {
    return ComposeConfig.of(
        config,
        config.entries().get("services").entries().keySet().stream()
            .filter(name -> !leftOut.contains(name))
            .toList());
  }

  /** Returns a copy that leaves these services out too. */
  public ComposeFiles without(List<String> services) {
    return new ComposeFiles(
        files, Stream.concat(leftOut.stream(), services.stream()).toList(), added);
  }

  /**
   * Returns the services by name, as Compose has resolved them, without those of inactive profiles.
   *
   * @throws EnvironmentException if Compose is missing; a refusal if it rejects the file
   */
  public Map<String, Value> services() throws EnvironmentException {
    return services(read("ordeal"));
  }

  /** Returns the active services of what was {@link #read}. */
  Map<String, Value> services(Value config) throws EnvironmentException {
    Value all = config.entries().get("services");
    Map<String, Value> services = new TreeMap<>(all == null ? Map.of() : all.entries());
    for (String service : Stream.concat(leftOut.stream(), added.stream()).toList()) {
      if (!services.containsKey(service)) {
        throw EnvironmentException.refusal(
            this + ": " + Nearest.unknown("service", service, List.copyOf(services.keySet())));
      }
    }
    leftOut.forEach(services::remove);
    if (services.values().stream().anyMatch(each -> !profiles(each).isEmpty())) {
      List<String> active = activeProfiles();
      Set<String> needed = ComposeConfig.of(config, services.keySet()).neededBy(added);
      services
          .entrySet()
          .removeIf(each ->
              !needed.contains(each.getKey())
                  && !profiles(each.getValue()).isEmpty()
                  && !active.contains("*")
                  && Collections.disjoint(profiles(each.getValue()), active));
    }
    if (services.isEmpty()) {
      throw EnvironmentException.refusal(this + " has no services");
    }
    return services;
  }

  /** Returns the output of {@code compose config} for a project. */
  Value read(String project) throws EnvironmentException {
    return read(project, !added.isEmpty());
  }

  private Value read(String project, boolean hasAllProfiles) throws EnvironmentException {
    for (Path file : files) {
      if (!Files.isRegularFile(file)) {
        throw EnvironmentException.refusal("cannot read " + file + ": there is no such file");
      }
    }
    ComposeSecrets secrets = new ComposeSecrets(folder());
    Optional<String> tooLarge = ComposeLimits.refusal(files, secrets::learnEnvFiles);
    if (tooLarge.isPresent()) {
      throw EnvironmentException.refusal(tooLarge.get());
    }
    List<String> command = command(project);
    if (hasAllProfiles) {
      command.addAll(List.of("--profile", "*"));
    }
    Value config = Yaml.parse(toString(), config(command, ""), Limits.COMPOSE_VALUES);
    secrets.learnContents(config, files);
    return config;
  }

  private static List<String> profiles(Value service) {
    return Stream.ofNullable(service.entries().get("profiles"))
        .filter(list -> !list.isEmptyList())
        .flatMap(list -> list.list().stream())
        .map(Value::scalar)
        .toList();
  }

  /** Compose 1 prints inactive services too. It is asked for the variable, which may be in .env. */
  private List<String> activeProfiles() throws EnvironmentException {
    String answer =
        config(readingInput("ordeal"), "services: {a: {image: 'a,${COMPOSE_PROFILES:-}'}}");
    Value service = Yaml.parse(toString(), answer).entries().get("services").entries().get("a");
    return Stream.of(service.entries().get("image").scalar().split(",", -1))
        .skip(1)
        .map(String::strip)
        .toList();
  }

  /** Asks Compose for variables, which may be exported or in .env. One that is not set is null. */
  JsonNode variables(List<String> names) throws EnvironmentException {
    ObjectNode question = JsonNodeFactory.instance.objectNode();
    names.forEach(
        question.putObject("services").putObject("a").put("image", "a").putObject("environment")
            ::putNull);
    Value answer = Yaml.parse(toString(), config(readingInput("ordeal"), question.toString()));
    return ComposeConfig.of(answer, List.of("a")).root().at("/services/a/environment");
  }

  private String config(List<String> compose, String input) throws EnvironmentException {
    Ran ran = run(folder(), compose, List.of("config"), Map.of(), input, line -> {});
    if (ran.code != 0) {
      throw EnvironmentException.refusal(
          "Compose rejects %s: %s%s".formatted(this, ran.rejection(), hint()));
    }
    return ran.output;
  }

  private String hint() {
    try {
      for (Path file : files) {
        String hint = Yaml.hint(Files.readString(file));
        if (!hint.isEmpty()) {
          return hint;
        }
      }
      return "";
    } catch (IOException reportedByCompose) {
      return "";
    }
  }

  /** Returns what Compose would start as this project. */
  ComposeConfig resolved(String project, Set<String> active) throws EnvironmentException {
    return ComposeConfig.of(read(project), active).without(leftOut);
  }

  /** Returns the name of the project that the user's own {@code compose up} starts. */
  String usersProject() throws EnvironmentException {
    List<String> command = command("any");
    command.removeAll(List.of("--project-name", "any"));
    // Compose 1 prints no name, and a file cannot give it one.
    Value name =
        Yaml.parse(toString(), config(command, ""), Limits.COMPOSE_VALUES).entries().get("name");
    return name != null
        ? name.scalar()
        : ComposeValues.text(
                variables(List.of("COMPOSE_PROJECT_NAME")).path("COMPOSE_PROJECT_NAME"))
            .orElse(String.valueOf(folder().getFileName()))
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9_-]", "");
  }

  /** Returns the folder of the project. */
  Path folder() {
    return files.get(0).toAbsolutePath().normalize().getParent();
  }

  /** Names what a plain {@code compose up} would have, and this lacks. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(unreadOverride().stream().toList());
    if (!leftOut.isEmpty()) {
      notes.add(
          "these services are left out, and no other waits for them: "
              + String.join(", ", leftOut));
    }
    return notes;
  }

  /** Names the override file that a plain {@code compose up} would read, unless it is given. */
  Optional<String> unreadOverride() {
    Path first = files.get(0);
    if (!USUAL_NAMES.contains(first.getFileName().toString())) {
      return Optional.empty();
    }
    return firstIn(first.resolveSibling(""), OVERRIDES)
        .filter(found -> files.stream().noneMatch(given -> given.endsWith(found.getFileName())))
        .map(found ->
            "%s was not read, although 'docker compose up' reads it: give --compose %s,%s to include it"
                .formatted(found, this, found));
  }

  /**
   * Builds or pulls what is missing, and starts a configuration as this project. It may hold
   * passwords, so it is not written to a file.
   *
   * @param engine the engine to use; Compose's other commands here ask none
   * @param progress receives each line of Compose's progress output
   */
  void up(
      EngineEndpoint engine,
      String project,
      ComposeConfig config,
      boolean onlyCreates,
      Consumer<String> progress)
      throws EnvironmentException {
    List<String> arguments = List.of("up", onlyCreates ? "--no-start" : "--detach", "--build");
    Ran ran = runOn(config, project, arguments, engine.variables(), progress);
    if (ran.code != 0) {
      String why = ran.complaint();
      boolean taken = why.contains("already in use") || why.contains("already allocated");
      throw EnvironmentException.neverReady(
          "Compose cannot start %s: %s%s"
              .formatted(this, why, taken ? "; if it runs already, join it with --project" : ""));
    }
  }

  /** Runs {@code up} with these options for some services, and leaves all others alone. */
  void upOnly(
      EngineEndpoint engine,
      String project,
      ComposeConfig config,
      List<String> options,
      List<String> services)
      throws EnvironmentException {
    List<String> arguments = new ArrayList<>(List.of("up", "--no-deps", "--no-build"));
    arguments.addAll(options);
    arguments.addAll(services);
    Ran ran = runOn(config, project, arguments, engine.variables(), line -> {});
    if (ran.code != 0) {
      throw new EnvironmentException(
          "Compose cannot bring up service %s: %s"
              .formatted(String.join(", ", services), ran.complaint()));
    }
  }

  void pull(EngineEndpoint engine, String project, ComposeConfig config, String service)
      throws EnvironmentException {
    Ran ran = runOn(config, project, List.of("pull", service), engine.variables(), line -> {});
    if (ran.code != 0) {
      throw new EnvironmentException(
          "Compose cannot pull the image of service %s: %s".formatted(service, ran.complaint()));
    }
  }

  /** Builds the images of some services of a configuration. */
  void build(
      EngineEndpoint engine,
      String project,
      ComposeConfig config,
      List<String> services,
      Consumer<String> progress)
      throws EnvironmentException {
    Map<String, String> variables = new TreeMap<>(engine.variables());
    // An attestation has the time of the build, so the engine's id would change each time.
    variables.put("BUILDX_NO_DEFAULT_ATTESTATIONS", "1");
    List<String> arguments = Stream.concat(Stream.of("build"), services.stream()).toList();
    Ran ran = runOn(config, project, arguments, variables, progress);
    if (ran.code != 0) {
      throw new EnvironmentException(
          "Compose cannot build the images of %s: %s".formatted(this, ran.complaint()));
    }
  }

  private Ran runOn(
      ComposeConfig config,
      String project,
      List<String> arguments,
      Map<String, String> variables,
      Consumer<String> progress)
      throws EnvironmentException {
    String input = config.root().toString();
    return run(folder(), readingInput(project), arguments, variables, input, progress);
  }

  List<String> command(String project) throws EnvironmentException {
    List<String> command = new ArrayList<>(program());
    command.addAll(List.of("--project-name", project));
    files.forEach(file -> command.addAll(List.of("--file", file.toAbsolutePath().toString())));
    return command;
  }

  /** Returns the command for a configuration on standard input, in the folder of this file. */
  private List<String> readingInput(String project) throws EnvironmentException {
    List<String> command = new ArrayList<>(program());
    command.addAll(
        List.of(
            "--project-name", project, "--project-directory", folder().toString(), "--file", "-"));
    return command;
  }

  /** Returns the command that runs Compose. */
  static List<String> program() throws EnvironmentException {
    if (installed.isPresent()) {
      return installed.get();
    }
    List<String> errors = new ArrayList<>();
    for (List<String> program : PROGRAMS) {
      try {
        if (run(Path.of("."), program, List.of("version"), Map.of(), "", line -> {}).code == 0) {
          installed = Optional.of(program);
          return program;
        }
      } catch (EnvironmentException notInstalled) {
        if (Thread.currentThread().isInterrupted()) {
          throw notInstalled;
        }
      }
      errors.add("'" + String.join(" ", program) + "'");
    }
    throw new EnvironmentException(
        "--compose needs Docker Compose, but neither %s works: install docker-compose-plugin or docker-compose"
            .formatted(String.join(" nor ", errors)));
  }

  private record Ran(int code, String output, List<String> errors) {
    private static final int MOST_LINES = 6;
    private static final Pattern WARNING =
        Pattern.compile("level=warning|^WARN|variable is not set\\. Defaulting");

    /** Returns why a file is wrong. Compose 1 gives each reason and each place a line. */
    String rejection() {
      List<String> lines =
          errors.stream().filter(line -> !line.isEmpty() && !WARNING.matcher(line).find()).toList();
      return lines.isEmpty()
          ? complaint()
          : String.join("\n", lines.subList(Math.max(0, lines.size() - MOST_LINES), lines.size()))
              .replaceAll("(?<=:)\n|\n(?=in \")", " ")
              .replace("\n", "; ");
    }

    /** Returns the last error line, preceded by the previous line if that ends in a colon. */
    String complaint() {
      List<String> lines =
          errors.stream()
              .filter(line -> !line.isEmpty() && !line.startsWith("Encountered errors while"))
              .toList();
      int last = lines.size() - 1;
      if (last < 0) {
        return "exit code " + code;
      }
      boolean introduced = last > 0 && lines.get(last - 1).endsWith(":");
      return String.join(" ", lines.subList(introduced ? last - 1 : last, last + 1));
    }
  }

  /** Runs Compose in a folder, where Compose 1 looks for .env if it reads standard input. */
  private static Ran run(
      Path folder,
      List<String> program,
      List<String> arguments,
      Map<String, String> variables,
      String input,
      Consumer<String> progress)
      throws EnvironmentException {
    List<String> command = new ArrayList<>(program);
    command.addAll(arguments);
    try {
      ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
      builder.environment().putAll(variables);
      Process process = builder.start();
      // Compose may wait silently for minutes, and gets no signal that is sent to this JVM alone.
      try (ShutdownHook hook = new ShutdownHook(() -> end(process))) {
        hook.install();
        return follow(process, input, progress);
      } finally {
        end(process);
      }
    } catch (IOException | ExecutionException e) {
      throw new EnvironmentException("cannot run Compose: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentException("interrupted while Compose was running", e);
    }
  }

  private static Ran follow(Process process, String input, Consumer<String> progress)
      throws IOException, ExecutionException, InterruptedException {
    // Not through a file, since it may hold passwords.
    FutureTask<byte[]> output = new FutureTask<>(process.getInputStream()::readAllBytes);
    Threads.startDaemon("ordeal-compose", output);
    List<String> errors = new ArrayList<>();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException endedEarly) {
      errors.add("it did not read its input");
    }
    try (var reader = process.errorReader(StandardCharsets.UTF_8)) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        String shown = Secrets.masked(line.strip());
        errors.add(shown);
        progress.accept(shown);
      }
    }
    int code = process.waitFor();
    return new Ran(code, new String(output.get(), StandardCharsets.UTF_8), errors);
  }

  /** Compose 2 runs as a child of the program {@code docker}. */
  private static void end(Process process) {
    ProcessTree.of(process.toHandle()).forEach(ProcessHandle::destroy);
  }

  @Override
  public String toString() {
    return String.join(
        ",",
        Stream.of(
                files.stream().map(Path::toString),
                leftOut.stream().map(WITHOUT::concat),
                added.stream().map(WITH::concat))
            .flatMap(each -> each)
            .toList());
  }
}
