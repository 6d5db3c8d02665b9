package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.targetapi.installed.SharedFiles;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.FileException;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.targetapi.yaml.Yaml;
import dev.ordeal.workload.settings.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a target file; {@code docs/schema/target.schema.json} is its schema. */
public final class TargetFile {
  private static final List<String> CLIENTS = List.of("http", "sql", "program", "built-in");
  private static final List<String> KEYS =
      List.of(
          "port",
          "ports",
          "http",
          "sql",
          "program",
          "built-in",
          "values",
          "value-bytes",
          "node",
          "nodes",
          "form",
          "after-start",
          "leader",
          "settings",
          "promises",
          "converges-within",
          "upgrade",
          "maintenance",
          "members",
          "survives",
          "one-log",
          "ready",
          "start-limit");

  /** Makes the client of a {@code program} start its process. The program does not see it. */
  public static final Operation START_PROGRAM = new Operation("start-program", "x", null);

  /** What a target was read from, so that it can be read again with other settings. */
  record Source(String path, Value root, Function<String, Target> builtIn, Variables variables) {}

  private TargetFile() {}

  /** Returns whether the name of a target is the path of a file. */
  public static boolean isPath(String name) {
    return name.matches("(?is).*\\.(ya?ml|json)");
  }

  /** Returns whether a file describes the target. */
  public static boolean describes(Target target) {
    return FileTarget.in(target).isPresent();
  }

  /** Returns whether a file describes the target, and needs a {@link FormingClient}. */
  public static boolean formsCluster(Target target) {
    return FileTarget.in(target).filter(FileTarget::needsSetup).isPresent();
  }

  /** Returns whether a file describes the target, and each of its clients is a process. */
  public static boolean hasClientPrograms(Target target) {
    return FileTarget.in(target).flatMap(FileTarget::clientProgram).isPresent();
  }

  /**
   * Returns a message about settings, after the position of those of the target's file if it has
   * one.
   */
  public static String atSettings(Target target, String message) {
    return FileTarget.in(target)
        .map(file -> file.own().place().wrong(message).getMessage())
        .orElse(message);
  }

  /** Returns whether a file describes the target, and takes the client of another target. */
  public static boolean hasBuiltInClient(Target target) {
    return FileTarget.in(target).flatMap(FileTarget::borrowedClients).isPresent();
  }

  /**
   * Reads a file.
   *
   * @param builtIn finds a target by its name, or throws an IllegalArgumentException
   * @throws IllegalArgumentException with the position and the problem in one line
   */
  public static Target read(String path, Function<String, Target> builtIn) {
    SharedFiles.willRead(List.of(Path.of(path), Path.of(path).toAbsolutePath().resolve("..")));
    try {
      return of(path, Yaml.read(Path.of(path)), builtIn, new Variables(System.getenv()));
    } catch (FileException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  static Target of(String path, Value root, Function<String, Target> builtIn, Variables variables) {
    return of(new Source(path, root, builtIn, variables), Map.of());
  }

  static FileTarget of(Source source, Map<String, Object> chosen) {
    Value root = source.root();
    if (root.isMapping() && root.entries().containsKey("services")) {
      throw root.wrong(
          "this is a Compose file: give it with --compose; ordeal init writes a target file for it");
    }
    Path folder = Path.of(source.path()).toAbsolutePath().getParent();
    Value filled = root.withScalars(source.variables()::filled);
    filled.document(StoredFormat.TARGET, KEYS);
    FileSettings settings = FileSettings.read(filled, chosen);
    Fields file = filled.withScalars(settings::filled).document(StoredFormat.TARGET, KEYS);
    if (CLIENTS.stream().filter(key -> file.optional(key).isPresent()).count() != 1) {
      throw file.wrong("give exactly one client: " + String.join(", ", CLIENTS));
    }
    FileCluster cluster = FileCluster.read(file, folder);
    TrialSetup setup = new TrialSetup();
    Target clients =
        file.optional("built-in").isPresent()
            ? builtIn(file, source.builtIn())
            : own(file, folder, cluster.kept(), setup);
    settings.refuseAny(
        Stream.concat(
            cluster.kept().stream(), clients.settings().declared().stream().map(Setting::name)));
    Port usual = clientPort(clients).orElseThrow();
    int port = file.optional("port").map(TargetFile::port).orElse(usual.number());
    Map<String, Integer> nodePorts = new TreeMap<>();
    file.optional("ports")
        .ifPresent(all -> all.entries().forEach((name, each) -> nodePorts.put(name, port(each))));
    return new FileTarget(
        source,
        settings,
        setup,
        clients,
        new Port(usual.name(), port, Port.Role.CLIENT),
        nodePorts,
        file.optional("node").map(node -> NodeStart.read(node, folder)),
        cluster,
        FileActions.read(file, folder, cluster.kept()),
        FilePromises.read(file),
        file.optional("ready").map(ReadyTest::read),
        file.optional("start-limit").map(Value::length).orElse(clients.startLimit()));
  }

  static int port(Value value) {
    return (int) value.whole(1, 65_535);
  }

  private static Optional<Port> clientPort(Target target) {
    return target.ports().stream().filter(port -> port.role() == Port.Role.CLIENT).findFirst();
  }

  private static Target builtIn(Fields file, Function<String, Target> builtIn) {
    for (String key : List.of("values", "value-bytes")) {
      if (file.optional(key).isPresent()) {
        throw file.required(key).wrong("a built-in client knows which values it stores");
      }
    }
    Value name = file.required("built-in");
    Target target = name.checked(() -> builtIn.apply(name.text()));
    if (target.messageProgram().isPresent() || clientPort(target).isEmpty()) {
      throw name.wrong("the clients of " + target.name() + " connect to no port");
    }
    return target;
  }

  private static Target own(Fields file, Path folder, List<String> kept, TrialSetup setup) {
    int port = port(file.required("port"));
    boolean numbers =
        file.optional("values")
            .map(value -> value.oneOf(List.of("any", "numbers")).equals("numbers"))
            .orElse(false);
    int bytes =
        file.optional("value-bytes").map(value -> (int) value.whole(1, 9_999_999)).orElse(0);
    if (numbers && bytes > 0) {
      throw file.required("value-bytes")
          .wrong("a store of numbers takes no texts: leave this or 'values' out");
    }
    if (file.optional("http").isPresent()) {
      HttpApi api = HttpApi.read(file.required("http"), kept);
      return new OwnClients(
          port,
          api.functions(),
          !numbers,
          bytes,
          view ->
              new HttpStoreClient(
                  api,
                  numbers,
                  view.address(OwnClients.PORT),
                  () -> setup.values().at(view.node())),
          any -> Optional.empty(),
          List::of,
          Optional.empty(),
          Optional.empty());
    }
    if (file.optional("sql").isPresent()) {
      SqlApi api = SqlApi.read(file.required("sql"), folder, kept);
      if (numbers && api.append().isPresent()) {
        throw file.required("values")
            .wrong("a store of numbers holds no lists: leave this or 'append' out");
      }
      return new OwnClients(
          port,
          api.functions(),
          !numbers,
          bytes,
          view ->
              new SqlStoreClient(
                  api,
                  numbers,
                  view.address(OwnClients.PORT),
                  view.workload(),
                  () -> setup.values().at(view.node())),
          api::refusal,
          api.driver()::jars,
          Optional.empty(),
          api.isolation().map(stated -> stated.promised().word()));
    }
    ClientProgram program = ClientProgram.read(file.required("program"), folder, kept);
    return new OwnClients(
        port,
        program.functions(),
        !numbers,
        bytes,
        view ->
            new ProgramClient(
                () -> program.process(view, setup.values().at(view.node())),
                setup.programs(),
                view),
        any -> program.refusal(),
        List::of,
        Optional.of(program.beside().words().get(0).scalar()),
        Optional.empty());
  }
}
