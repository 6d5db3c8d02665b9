package dev.ordeal.junit.docker;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.ImageFetcher;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.jvm.ContainerNode;
import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.harness.target.Role;
import dev.ordeal.history.text.Json;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.simulator.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The container engine of one run of a test. It gets images from the real one, and nothing else.
 */
public final class SimulatedEngine {
  private static final Architecture PROCESSOR = Architecture.current().orElse(Architecture.AMD64);

  /** A kind of object, perhaps its name, and what to do. Only the name of an image has slashes. */
  private static final Pattern PATH = Pattern.compile("/(\\w+)(?:/(.+)(?=/))?/?(.*)");

  private static final int FIRST_MAPPED_PORT = 32_768;

  /** What the engine needs from the run. */
  public interface Run {
    long now();

    /** Adds a node without starting it. */
    void create(Role role);

    /** Gets an image outside the simulation, and outside the run's limit of real time. */
    CachedImage fetch(Host.Loading<CachedImage, EnvironmentException> work)
        throws EnvironmentException;

    /** Fails the test at these frames. */
    void refuse(String why, List<String> frames);
  }

  private final Run run;
  private final TestBed bed;
  private final ContainerCalls calls;
  private final List<TestContainer> created = new ArrayList<>();
  private final List<TestContainer> removed = new ArrayList<>();
  private final Map<String, CachedImage> images = new HashMap<>();
  private final Volumes volumes = new Volumes();
  private final NetworkCalls networks = new NetworkCalls(this::existing);
  private int nextPort = FIRST_MAPPED_PORT;

  public SimulatedEngine(Run run, TestBed bed) {
    this.run = run;
    this.bed = bed;
    this.calls = new ContainerCalls(run);
  }

  /** Returns the container that a node runs or has run. */
  public Optional<TestContainer> ofNode(String node) {
    return created.stream().filter(each -> each.node().name().equals(node)).findFirst();
  }

  /** Returns a container by its id or name. */
  public Optional<TestContainer> find(String reference) {
    return existing().filter(each -> each.isCalled(reference)).findFirst();
  }

  private Stream<TestContainer> existing() {
    return created.stream().filter(each -> !removed.contains(each));
  }

  /**
   * Answers a call. One that cannot be simulated fails the test, since Testcontainers would retry
   * it or hide it.
   */
  public EngineResponse answer(EngineRequest request, List<String> caller) {
    List<String> frames = caller;
    try {
      if (request.path().equals("/containers/create")) {
        ContainerRequest settings = new ContainerRequest(request.json());
        frames = settings.origin().isEmpty() ? caller : settings.origin();
        return create(settings, request.parameter("name"));
      }
      return route(request);
    } catch (Unsupported | EnvironmentException e) {
      run.refuse(e.getMessage(), frames);
      return EngineResponse.error(501, e.getMessage());
    } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
      return EngineResponse.error(500, e.getMessage());
    }
  }

  private EngineResponse route(EngineRequest request)
      throws IOException, Unsupported, EnvironmentException {
    MatchResult path = PATH.matcher(request.path()).results().findFirst().orElseThrow();
    Optional<String> name = Optional.ofNullable(path.group(2));
    if (request.method().equals("DELETE")) {
      return delete(
          path.group(1), name.map(first -> first + "/").orElse("") + path.group(3), request);
    }
    if (request.method().equals("GET")
        && path.group(1).equals("networks")
        && !path.group(3).isEmpty()) {
      return networks.inspect(path.group(3));
    }
    if (path.group(1).equals("containers") && name.isPresent()) {
      Optional<TestContainer> container = find(name.get());
      return container.isEmpty()
          ? missing(name.get())
          : calls.answer(container.get(), request.method() + " " + path.group(3), request);
    }
    return switch (path.group(1) + (name.isPresent() ? " NAME " : " ") + path.group(3)) {
      case "_ping " -> EngineResponse.DONE;
      case "info ", "version " ->
          EngineResponse.of(
              EngineResponse.object()
                  .put("Version", "25.0.0")
                  .put("ServerVersion", "25.0.0")
                  .put("ApiVersion", "1.44")
                  .put("Arch", PROCESSOR.dockerName())
                  .put("Architecture", PROCESSOR.machine())
                  .put("Os", "linux")
                  .put("OSType", "linux")
                  .put("OperatingSystem", "Ordeal's simulation")
                  .put("MemTotal", 8L << 30));
      // Testcontainers then asks for each image by name, and leaves its networks to the end of the
      // run.
      case "images json", "networks " -> EngineResponse.of(Json.JSON.createArrayNode());
      case "images NAME json" -> inspect(image(name.orElseThrow()));
      case "images create" -> pull(request);
      case "build " -> build(request);
      case "networks create" -> networks.create(request.json());
      case "networks NAME connect" -> networks.connect(name.orElseThrow(), request.json());
      case "exec NAME start" -> calls.startCommand(name.orElseThrow());
      case "exec NAME json" -> calls.inspectCommand(name.orElseThrow());
      default -> throw new Unsupported("Docker's call " + request.method() + " " + request.path());
    };
  }

  private CachedImage image(String name) throws EnvironmentException {
    CachedImage built = images.get(name.replaceFirst(":latest$", ""));
    return built != null ? built : run.fetch(() -> ImageFetcher.named(name));
  }

  private EngineResponse pull(EngineRequest request) throws Unsupported, EnvironmentException {
    image(
        request.parameter("fromImage").orElseThrow(() -> new Unsupported("Importing an image"))
            + request
                .parameter("tag")
                .filter(tag -> !tag.isEmpty())
                .map(tag -> (tag.contains(":") ? "@" : ":") + tag)
                .orElse(""));
    return EngineResponse.of(EngineResponse.object().put("status", "Status: Image is up to date"));
  }

  private EngineResponse build(EngineRequest request) throws IOException, EnvironmentException {
    Map<String, String> options = new TreeMap<>();
    ImageFetcher.BUILD_OPTIONS.forEach(
        key -> request.parameter(key).ifPresent(value -> options.put(key, value)));
    String content = ContainerFiles.fingerprint(request.body());
    CachedImage image = run.fetch(() -> ImageFetcher.built(request.body(), content, options));
    request.parameter("t").ifPresent(tag -> images.put(tag.replaceFirst(":latest$", ""), image));
    return EngineResponse.of(
        EngineResponse.object().put("stream", "Successfully built " + image.digest()));
  }

  private static EngineResponse inspect(CachedImage image) {
    ObjectNode all =
        EngineResponse.object()
            .put("Id", image.digest())
            .put("Architecture", PROCESSOR.dockerName())
            .put("Os", "linux");
    ObjectNode config = all.putObject("Config");
    image.config().entryPoint().forEach(config.putArray("Entrypoint")::add);
    image.config().command().forEach(config.putArray("Cmd")::add);
    image.config().labels().forEach(config.putObject("Labels")::put);
    image
        .config()
        .variables()
        .forEach((key, value) -> config.withArray("Env").add(key + "=" + value));
    return EngineResponse.of(all);
  }

  private EngineResponse create(ContainerRequest request, Optional<String> chosenName)
      throws IOException, Unsupported, EnvironmentException {
    List<String> notes = new ArrayList<>(request.check());
    notes.addAll(networks.notes(request.network()));
    if (chosenName.flatMap(this::find).isPresent()) {
      return EngineResponse.error(
          409, "the container name " + chosenName.get() + " is already in use");
    }
    CachedImage image = image(request.image());
    ContainerNode node = bed.container(nodeName(request));
    String id = String.format(Locale.ROOT, "c%07x", created.size() + 1).repeat(8);
    String name = chosenName.orElse(node.name());
    TestContainer container =
        new TestContainer(
            id,
            name,
            request,
            image,
            request.spec(
                image,
                node.name(),
                request.attachment(request.network(), name, node.gateway()),
                volumes),
            request.ports(image.config(), () -> nextPort++),
            node);
    run.create(new Role(node.name(), 1, container));
    node.linux()
        .copyOutput(
            container.output().stream(ContainerOutput.STDOUT),
            container.output().stream(ContainerOutput.STDERR));
    notes.forEach(node.linux()::note);
    created.add(container);
    return EngineResponse.of(EngineResponse.object().put("Id", container.id()));
  }

  /** Faults name a node, so its name must not be one that Testcontainers draws at random. */
  private String nodeName(ContainerRequest request) {
    String first =
        Stream.concat(
                request.aliases().stream().filter(alias -> !alias.startsWith("tc-")),
                Stream.of(request.image())
                    .filter(image -> !image.startsWith("localhost/testcontainers/"))
                    .map(image -> image.replaceAll("^.*/|[:@].*", "")))
            .map(name -> name.replaceAll("[._]", "-"))
            .filter(name -> name.matches("[a-z]([a-z0-9-]{0,26}[a-z0-9])?"))
            .findFirst()
            .orElse("container");
    return Stream.iterate(1, number -> number + 1)
        .map(number -> number == 1 ? first : first + "-" + number)
        .filter(name -> !bed.hasHost(name))
        .findFirst()
        .orElseThrow();
  }

  private EngineResponse delete(String kind, String name, EngineRequest request)
      throws Unsupported {
    if (kind.equals("images") && images.remove(name.replaceFirst(":latest$", "")) != null) {
      return EngineResponse.DONE;
    }
    return switch (kind) {
      case "containers" -> remove(name, request.has("force"));
      case "networks" -> networks.remove(name);
      case "volumes" -> removeVolume(name);
      default -> throw new Unsupported("Docker's call DELETE " + request.path());
    };
  }

  private EngineResponse removeVolume(String name) {
    if (existing().anyMatch(each -> each.mountsVolume(name))) {
      return EngineResponse.error(409, "volume " + name + " is in use");
    }
    return volumes.remove(name)
        ? EngineResponse.DONE
        : EngineResponse.error(404, "no such volume: " + name);
  }

  private EngineResponse remove(String reference, boolean byForce) {
    Optional<TestContainer> container = find(reference);
    if (!byForce && container.filter(each -> each.node().isRunning()).isPresent()) {
      return EngineResponse.error(409, "cannot remove the running container " + reference);
    }
    container.ifPresent(TestContainer::kill);
    container.ifPresent(removed::add);
    return container.isPresent() ? EngineResponse.DONE : missing(reference);
  }

  static EngineResponse missing(String reference) {
    return EngineResponse.error(404, "No such container: " + reference);
  }
}
