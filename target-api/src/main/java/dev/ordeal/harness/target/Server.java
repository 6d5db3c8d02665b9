package dev.ordeal.harness.target;

import dev.ordeal.nemesis.Fault;
import dev.ordeal.targetapi.installed.ProgramPath;
import dev.ordeal.workload.settings.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A program that Ordeal starts but has no client for: an application, or a server that it uses. It
 * is ready once it accepts connections on its {@link #port}, and at once if it has none. Immutable;
 * each method returns a changed copy.
 */
public final class Server implements SearchableTarget {

  /** The name of the port that {@link #port} sets. */
  public static final String CLIENT = "client";

  private static final int CONNECT_MILLIS = 1_000;

  /** The target whose settings it has. */
  private final Optional<Target> original;

  private final BiFunction<Optional<Target>, NodeView, Launch> launch;
  private final List<Port> ports;
  private final String url;
  private final Set<MachineOption> machine;
  private final Greeting greeting;

  /** How its simulated machine differs from the usual one. */
  private enum MachineOption {
    KEEPS_WRITES,
    PROBES_CLIENTS,
    PROBED_BY_CLIENTS
  }

  /** What a node is sent, and how its answer begins once it is ready. */
  private record Greeting(String request, String answer) {
    static final Greeting NONE = new Greeting("", "");

    boolean isAnswered(Socket socket) throws IOException {
      socket.setSoTimeout(CONNECT_MILLIS);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
      return answer.equals(
          new String(
              socket.getInputStream().readNBytes(answer.length()), StandardCharsets.ISO_8859_1));
    }
  }

  private Server(
      Optional<Target> original,
      BiFunction<Optional<Target>, NodeView, Launch> launch,
      List<Port> ports,
      String url,
      Set<MachineOption> machine,
      Greeting greeting) {
    this.greeting = greeting;
    this.machine = machine;
    this.original = original;
    this.launch = launch;
    this.ports = List.copyOf(ports);
    this.url = url;
  }

  /** Returns a server whose nodes are started as this function says. */
  public static Server of(Function<NodeView, Launch> launch) {
    return new Server(
        Optional.empty(),
        (none, view) -> launch.apply(view),
        List.of(),
        "http://%s",
        Set.of(),
        Greeting.NONE);
  }

  /**
   * Returns a server that is started as another target's nodes are, and has its ports and settings.
   */
  public static Server like(Target target) {
    return new Server(
        Optional.of(target),
        (present, view) -> present.orElseThrow().launch(view),
        target.ports(),
        "%s",
        Set.of(),
        Greeting.NONE);
  }

  /** Returns a server that runs any Linux program of this machine. */
  public static Server command(String... words) {
    Launch launch = Launch.of(words);
    return of(view -> launch);
  }

  /** Returns a server that runs this Java program. */
  public static Server program(JavaProgram program) {
    return of(view -> Launch.of(program.command(view)));
  }

  /** Returns a server that runs a main class, for example one from Maven Central. */
  public static Server program(ClassPath classPath, String mainClass, String... arguments) {
    return program(JavaProgram.of(classPath, mainClass).arguments(arguments));
  }

  /** Returns a program of this project. It has the class path of the tests, and asserts are on. */
  public static Server program(Class<?> main, String... arguments) {
    return program(
        JavaProgram.of(projectClassPath(), main.getName()).options("-ea").arguments(arguments));
  }

  /**
   * Returns the class path of the tests without Ordeal's library and harness, which would
   * reconfigure the program's logging.
   */
  public static ClassPath projectClassPath() {
    List<Path> own = OwnCode.files();
    return ClassPath.of(
        ClassPath.ofThisProgram().files().stream()
            .filter(
                entry -> Files.exists(entry) && own.stream().noneMatch(each -> isSame(entry, each)))
            // A replay has the project's jars besides the runnable one.
            .filter(entry -> !OwnCode.isInRepository(entry))
            .toArray(Path[]::new));
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException missing) {
      return false;
    }
  }

  /** Sets the port on which it serves clients. */
  public Server port(int number) {
    Stream<Port> others = ports.stream().filter(port -> !port.name().equals(CLIENT));
    Port client = new Port(CLIENT, number, Port.Role.CLIENT);
    return new Server(
        original,
        launch,
        Stream.concat(Stream.of(client), others).toList(),
        url,
        machine,
        greeting);
  }

  /** Changes how it is started, as in {@code launched(launch -> launch.environment("A", "b"))}. */
  public Server launched(Function<Launch, Launch> change) {
    return new Server(original, launch.andThen(change), ports, url, machine, greeting);
  }

  /** Sets the form of its URL, with {@code %s} for host and port. Default: {@code http://%s}. */
  public Server url(String form) {
    return new Server(original, launch, ports, form, machine, greeting);
  }

  /** Gives it a disk that loses no write in a simulation test, as one with a battery would. */
  public Server keepingWrites() {
    return withOption(MachineOption.KEEPS_WRITES);
  }

  /** Returns whether it has the disk of {@link #keepingWrites}. */
  public boolean keepsWrites() {
    return machine.contains(MachineOption.KEEPS_WRITES);
  }

  /**
   * Gives its connections a TCP keep-alive of 1 s in a simulation test. Without one, a database
   * keeps the locks of a vanished client for hours.
   */
  public Server probingClients() {
    return withOption(MachineOption.PROBES_CLIENTS);
  }

  /** Returns whether it has the keep-alive of {@link #probingClients}. */
  public boolean probesClients() {
    return machine.contains(MachineOption.PROBES_CLIENTS);
  }

  /**
   * Gives its clients that keep-alive too, so none waits forever for an answer after it has
   * vanished. This suits a stand-in, whose driver and time-outs are not those of production.
   */
  public Server probedByClients() {
    return withOption(MachineOption.PROBED_BY_CLIENTS);
  }

  /** Returns whether its clients have the keep-alive of {@link #probedByClients}. */
  public boolean isProbedByClients() {
    return machine.contains(MachineOption.PROBED_BY_CLIENTS);
  }

  private Server withOption(MachineOption option) {
    Set<MachineOption> options = EnumSet.of(option);
    options.addAll(machine);
    return new Server(original, launch, ports, url, options, greeting);
  }

  /**
   * Lets it count as ready only when its answer to a request begins so. Each character is one byte.
   */
  public Server readyIf(String request, String answer) {
    return new Server(original, launch, ports, url, machine, new Greeting(request, answer));
  }

  /** Puts a program on its PATH; if the machine lacks it, the start fails and names the package. */
  public Server needing(String program, String debianPackage) {
    return launched(each -> {
      if (!isInstalled(program)) {
        throw new IllegalArgumentException(
            "the program %s is not installed: on Debian, run 'apt-get install %s'"
                .formatted(program, debianPackage));
      }
      return each.environment(ProgramPath.VARIABLE, ProgramPath.finding(List.of(program)));
    });
  }

  /** Returns whether {@link #needing} would find a program. */
  public static boolean isInstalled(String program) {
    return ProgramPath.folderOf(program, ProgramPath.ofCaller()).isPresent();
  }

  /** Returns the URL of a node. */
  public String url(HostPort node) {
    return url.replace("%s", node.toString());
  }

  @Override
  public String name() {
    return "server";
  }

  @Override
  public String description() {
    return "A program without a client";
  }

  @Override
  public Set<String> functions() {
    return Set.of();
  }

  @Override
  public List<Port> ports() {
    return ports;
  }

  @Override
  public Duration startLimit() {
    return Duration.ofMinutes(2);
  }

  @Override
  public Launch launch(NodeView view) {
    return launch.apply(original, view);
  }

  Optional<Target> original() {
    return original;
  }

  @Override
  public Settings settings() {
    return original.map(Target::settings).orElse(Settings.NONE);
  }

  @Override
  public Target with(Settings chosen) {
    return new Server(
        original.map(each -> each.with(chosen)), launch, ports, url, machine, greeting);
  }

  @Override
  public List<Variation<?>> variations() {
    return original.map(TargetAbilities::of).map(TargetAbilities::variations).orElse(List.of());
  }

  @Override
  public Optional<String> unpromised(Fault fault) {
    return original.flatMap(target -> TargetAbilities.of(target).unpromised(fault));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> {
      for (Port port : RoleTarget.clientPorts(this, view.node())) {
        HostPort address = view.address(port.name());
        try (Socket socket = new Socket()) {
          socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
          if (!greeting.equals(Greeting.NONE) && !greeting.isAnswered(socket)) {
            throw new IOException("its answer does not begin with " + greeting.answer());
          }
        } catch (IOException e) {
          throw new IOException("port " + port.number() + ": " + e.getMessage(), e);
        }
      }
      return true;
    });
  }
}
