package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.exception.NotFoundException;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.docker.cluster.DockerEngine;
import dev.ordeal.environments.docker.cluster.DockerLibrary;
import dev.ordeal.environments.docker.cluster.Engine;
import dev.ordeal.environments.docker.cluster.ImageFinder;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.image.ImageCache;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.environments.simulated.image.ImageName;
import dev.ordeal.environments.simulated.image.SavedArchives;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.history.text.Json;
import dev.ordeal.history.text.Sha256;
import dev.ordeal.targetapi.yaml.Value;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What the simulation needs of Compose files: their configuration, and the services' images. */
public final class ResolvedCompose {
  /** Compose writes the project's name into the images that it builds, so it must not vary. */
  private static final String PROJECT = "ordeal";

  private static final int HASH_DIGITS = 12;

  private final ComposeFiles file;
  private final ComposeConfig config;

  private ResolvedCompose(ComposeFiles file, ComposeConfig config) {
    this.file = file;
    this.config = config;
  }

  /**
   * Has Compose read the files, which needs no engine.
   *
   * @throws EnvironmentException if Compose is missing; a refusal if it rejects a file
   */
  public static ResolvedCompose of(List<Path> files) throws EnvironmentException {
    return of(new ComposeFiles(files));
  }

  /** The same, perhaps without some services. */
  public static ResolvedCompose of(ComposeFiles file) throws EnvironmentException {
    Value read = file.read(PROJECT);
    return new ResolvedCompose(
        file, ComposeConfig.of(read, file.services(read).keySet()).without(file.leftOut()));
  }

  /**
   * Returns the output of {@code compose config} for the project {@code ordeal}, without inactive
   * services. Texts are as a container gets them, with single dollar signs.
   */
  public ObjectNode tree() {
    return (ObjectNode) unescaped(config.root());
  }

  public Stack stack() {
    return Stack.of(tree());
  }

  /** The same, with a {@code content} for each config and secret that comes from a variable. */
  public ObjectNode treeWithContents() throws EnvironmentException {
    ObjectNode tree = tree();
    for (String section : List.of("configs", "secrets")) {
      List<ObjectNode> open =
          ComposeConfig.section(tree, section).values().stream()
              .filter(each -> each.hasNonNull("environment"))
              .toList();
      if (!open.isEmpty()) {
        JsonNode values =
            unescaped(
                file.variables(
                    open.stream().map(each -> each.get("environment").asString("")).toList()));
        open.forEach(each -> each.set("content", values.get(each.get("environment").asString(""))));
      }
    }
    return tree;
  }

  private static JsonNode unescaped(JsonNode node) {
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    if (node.isObject()) {
      ObjectNode copy = nodes.objectNode();
      node.properties().forEach(each -> copy.set(each.getKey(), unescaped(each.getValue())));
      return copy;
    }
    if (node.isArray()) {
      return nodes.arrayNode().addAll(node.valueStream().map(ResolvedCompose::unescaped).toList());
    }
    return node.isString() ? nodes.stringNode(node.asString("").replace("$$", "$")) : node;
  }

  /** Returns the folder of the project. */
  public Path folder() {
    return file.folder();
  }

  /** Names what a plain {@code compose up} would have, and this lacks. */
  public List<String> notes() {
    return file.notes();
  }

  /** Returns the image of each service, after building, pulling and unpacking what is missing. */
  public Map<String, CachedImage> images(LaunchProgress progress) throws EnvironmentException {
    return images(ImageFinder.in(folder(), progress), progress);
  }

  /**
   * The same for a trial on Docker, which needs a worker's volume only where this machine cannot
   * hold images.
   */
  public Map<String, CachedImage> imagesForDocker() throws EnvironmentException {
    return images(
        ImageFinder.in(
            WorkerHost.isLinux() ? ImageCache.onThisMachine() : ImageCache.ofThisUser(),
            folder(),
            LaunchProgress.NONE),
        LaunchProgress.NONE);
  }

  Map<String, CachedImage> images(ImageFinder finder, LaunchProgress progress)
      throws EnvironmentException {
    Map<String, CachedImage> images = new TreeMap<>();
    Map<String, ObjectNode> builds = new TreeMap<>();
    for (Map.Entry<String, ObjectNode> each : config.services().entrySet()) {
      String name = each.getKey();
      Optional<ObjectNode> builder = builder(each.getValue());
      if (builder.isEmpty()) {
        images.put(name, named(each.getValue(), finder));
      } else {
        String saved = each.getValue().path("image").asString(savedName(name, finder.archives()));
        finder
            .archives()
            .find(saved)
            .ifPresentOrElse(
                image -> images.put(name, image),
                () -> builds.put(name, underOwnTag(builder.get())));
      }
    }
    if (!builds.isEmpty()) {
      build(
          builds,
          finder.engineFor("the image of service " + builds.keySet().iterator().next()),
          progress);
    }
    for (Map.Entry<String, ObjectNode> each : builds.entrySet()) {
      String words = "of service " + each.getKey();
      images.put(
          each.getKey(),
          finder
              .ofEngine(each.getValue().get("image").asString(""), words)
              .orElseThrow(
                  () -> new EnvironmentException("Compose has not built the image " + words)));
    }
    return images;
  }

  /** Returns what the engine says of the image of a service, after building or pulling it. */
  public ImageConfig imageConfig(String service, LaunchProgress progress)
      throws EnvironmentException {
    DockerLibrary.require();
    Engine engine = DockerEngine.find();
    ObjectNode keys = config.services().get(service);
    Optional<ObjectNode> built = builder(keys).map(ResolvedCompose::underOwnTag);
    String image = built.orElse(keys).path("image").asString("");
    if (built.isPresent()) {
      build(Map.of(service, built.get()), engine, progress);
    }
    try {
      return inspect(engine, image);
    } catch (NotFoundException missing) {
      progress.at("pulling the image of service " + service, image);
      file.pull(engine.endpoint().orElseThrow(), PROJECT, config, service);
      return inspect(engine, image);
    }
  }

  private static ImageConfig inspect(Engine engine, String image) {
    return ImageConfig.of(
        Json.JSON.valueToTree(
            engine.client().inspectImageCmd(image).exec().getRawValues().get("Config")));
  }

  private static CachedImage named(ObjectNode service, ImageFinder finder)
      throws EnvironmentException {
    String image = service.path("image").asString("");
    if (!service.path("pull_policy").asString("").equals("never")) {
      return finder.get(image);
    }
    return finder
        .find(image)
        .orElseThrow(() ->
            new EnvironmentException(
                "image %s is not on this machine, and its pull_policy is never".formatted(image)));
  }

  /** Returns the service that builds the image of a service, which is usually the same one. */
  private Optional<ObjectNode> builder(ObjectNode service) {
    if (service.has("build")) {
      return Optional.of(service);
    }
    String image = ImageName.normal(service.path("image").asString(""));
    return config.services().values().stream()
        .filter(other -> other.has("build"))
        .filter(other ->
            Stream.of(other.path("image"), other.at("/build/tags"))
                .flatMap(tags -> ComposeConfig.texts(tags).stream())
                .map(ImageName::normal)
                .anyMatch(image::equals))
        .findFirst();
  }

  /**
   * Returns the name that Compose gave to the image of a service where it was saved. The project
   * may have had another name there, so the only one that has all built services counts too.
   */
  private String savedName(String service, SavedArchives archives) {
    List<String> names = archives.names();
    List<String> built =
        config.services().entrySet().stream()
            .filter(each -> !each.getValue().has("image"))
            .map(each -> suffix(each.getKey()))
            .toList();
    List<String> prefixes =
        names.stream()
            .filter(name -> name.matches("[^/]+[-_]" + Pattern.quote(suffix(service))))
            .map(name -> name.substring(0, name.length() - suffix(service).length()))
            .filter(prefix -> built.stream().allMatch(each -> names.contains(prefix + each)))
            .toList();
    String project = String.valueOf(folder().getFileName()).toLowerCase(Locale.ROOT);
    String own = project + (names.contains(project + "_" + suffix(service)) ? "_" : "-");
    return (prefixes.size() == 1 ? prefixes.get(0) : own) + suffix(service);
  }

  private static String suffix(String service) {
    return ImageName.withTag(service.toLowerCase(Locale.ROOT));
  }

  /** Returns a service that only builds, and moves none of the user's tags. */
  static ObjectNode underOwnTag(ObjectNode builder) {
    ObjectNode service = builder.deepCopy().retain("build", "platform");
    if (service.get("build") instanceof ObjectNode build) {
      build.remove(List.of("tags", "cache_to", "pull", "no_cache"));
    }
    return service.put(
        "image", "ordeal/compose:" + Sha256.hex(service.toString()).substring(0, HASH_DIGITS));
  }

  /** Equal builds are made once. The tags stay, and with them the engine's cache of layers. */
  private void build(Map<String, ObjectNode> builds, Engine engine, LaunchProgress progress)
      throws EnvironmentException {
    ObjectNode root = config.root().deepCopy().retain("version", "secrets");
    root.putObject("services").setAll(builds);
    Map<ObjectNode, String> distinct = new LinkedHashMap<>();
    builds.forEach((name, build) -> distinct.putIfAbsent(build, name));
    file.build(
        engine.endpoint().orElseThrow(),
        PROJECT,
        new ComposeConfig(root),
        List.copyOf(distinct.values()),
        line -> progress.at("building the images of " + file, line));
  }
}
