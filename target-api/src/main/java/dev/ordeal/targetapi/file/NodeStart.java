package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.workload.settings.Settings;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The section {@code node} of a target file: how Ordeal starts a node if Compose does not.
 *
 * @param needsImage whether only its image tells it from the earlier version
 * @param user empty for root
 */
record NodeStart(
    List<Template> command,
    CommandFiles beside,
    Map<String, Template> environment,
    Map<String, Template> files,
    List<Port> peerPorts,
    Optional<String> imageName,
    Optional<Image> debian,
    boolean needsImage,
    String user) {
  private static final List<String> NAMES =
      List.of("host", "port", "node", "number", Template.NODES, "data", "config", "folder");

  static NodeStart read(Value section, Path folder) {
    Fields node =
        section.fields(
            List.of("command", "image", "debian", "peer-ports", "environment", "files", "user"));
    if (node.optional("image").isPresent() && node.optional("debian").isPresent()) {
      throw node.wrong("give only one of image and debian");
    }
    return new NodeStart(
        words(node.required("command").list()),
        new CommandFiles(node.required("command").list(), folder),
        templates(node.optional("environment")),
        templates(node.optional("files")),
        node.optional("peer-ports").stream()
            .flatMap(list -> list.list().stream())
            .map(TargetFile::port)
            .distinct()
            .map(port -> new Port("peer" + port, port, Port.Role.PEER))
            .toList(),
        imageName(node),
        node.optional("debian").map(NodeStart::debian),
        false,
        node.optional("user").map(Value::text).orElse(""));
  }

  static List<Template> words(List<Value> command) {
    return command.stream().map(word -> Template.read(word, NAMES)).toList();
  }

  /** Returns the next version, from the section {@code upgrade}. */
  NodeStart upgraded(Fields upgrade) {
    Optional<String> next = imageName(upgrade);
    if (next.isPresent() && imageName.isEmpty()) {
      throw upgrade.required("image").wrong("this needs an image in the section 'node' too");
    }
    List<Value> other =
        next.isPresent() && upgrade.optional("command").isEmpty()
            ? beside.words()
            : upgrade.required("command").list();
    return new NodeStart(
        words(other),
        new CommandFiles(other, beside.folder()),
        environment,
        files,
        peerPorts,
        next.or(() -> imageName),
        debian,
        next.isPresent(),
        user);
  }

  NodeStart followedBy(List<Template> more) {
    return new NodeStart(
        Stream.concat(command.stream(), more.stream()).toList(),
        beside,
        environment,
        files,
        peerPorts,
        imageName,
        debian,
        needsImage,
        user);
  }

  private static Map<String, Template> templates(Optional<Value> mapping) {
    Map<String, Template> templates = new LinkedHashMap<>();
    mapping
        .map(Value::entries)
        .orElse(Map.of())
        .forEach((name, value) -> {
          if (!name.matches("\\w[\\w.-]*")) {
            throw value.wrong("expected a name of letters, digits, '.', '_' and '-' for this");
          }
          templates.put(name, Template.read(value, NAMES));
        });
    return templates;
  }

  private static Optional<String> imageName(Fields section) {
    return section
        .optional("image")
        .map(value -> matching(value, "[a-z0-9][\\w./:@-]*", "an image such as redis:7"));
  }

  Optional<Image> image() {
    return imageName
        .map(name -> Settings.of(ChosenImage.SETTING).with(ChosenImage.SETTING, name))
        .flatMap(ChosenImage::of)
        .or(() -> debian);
  }

  private static Image debian(Value list) {
    String[] packages =
        list.list().stream()
            .map(value -> matching(value, "[a-z0-9][a-z0-9+.-]*", "the name of a package"))
            .toArray(String[]::new);
    // Not every name of a package can be part of a tag.
    return new Image("ordeal/file:1", Image.debian(packages).dockerfile(), Map.of());
  }

  private static String matching(Value value, String pattern, String expected) {
    if (!value.text().matches(pattern)) {
      throw value.wrong("expected " + expected);
    }
    return value.text();
  }

  Launch launch(NodeView view, String clientPort) {
    if (needsImage && view.world() == NodeView.World.LOCAL) {
      throw new IllegalStateException(
          "installed programs cannot be upgraded to the image "
              + imageName.orElseThrow()
              + ": use --on sim");
    }
    HostPort address = view.bind(clientPort);
    Map<String, Object> values =
        Map.of(
            "host",
            address.host(),
            "port",
            address.port(),
            "node",
            view.node(),
            "number",
            view.nodes().indexOf(view.node()) + 1,
            "data",
            view.dataDirectory(),
            "folder",
            beside.folder(),
            "config",
            view.configDirectory());
    Launch launch =
        beside.launch(command.stream().map(word -> word.fill(values, view.nodes())).toList(), view);
    for (Map.Entry<String, Template> each : environment.entrySet()) {
      launch = launch.environment(each.getKey(), each.getValue().fill(values, view.nodes()));
    }
    for (Map.Entry<String, Template> each : files.entrySet()) {
      launch = launch.file(each.getKey(), each.getValue().fill(values, view.nodes()));
    }
    return peerPorts.isEmpty() ? launch.user(user) : launch.user(user).withPeersByName();
  }
}
