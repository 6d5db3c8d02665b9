package dev.ordeal.environments.kubernetes;

import dev.ordeal.history.text.Json;
import dev.ordeal.report.secret.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.node.ObjectNode;

/**
 * The user's manifests, kustomizations and charts. Ordeal creates their objects itself, so that it
 * applies exactly what it has checked.
 *
 * @param files the value of {@code --kubernetes}: paths, and objects to leave out
 * @param values the files with a chart's values
 * @param cluster the one whose versions a chart sees
 */
record ManifestFiles(String files, List<String> values, Optional<ClusterFacts> cluster) {
  static final String WITHOUT = "without:";

  private static final List<String> KUSTOMIZATIONS =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

  private List<String> parts() {
    return Files.exists(Path.of(files)) ? List.of(files) : List.of(files.split("( *, *)+", 0));
  }

  /** Returns the words for the objects that are left out. */
  List<String> leftOut() {
    return parts().stream()
        .filter(each -> each.startsWith(WITHOUT))
        .map(each -> each.substring(WITHOUT.length()))
        .toList();
  }

  private static boolean isChart(Path path) {
    return Files.exists(path.resolve("Chart.yaml")) || path.toString().endsWith(".tgz");
  }

  /**
   * Returns the objects for a namespace.
   *
   * @throws ClusterException if they cannot be read
   */
  List<Manifest> read(String namespace) {
    List<Path> paths =
        parts().stream().filter(each -> !each.startsWith(WITHOUT)).map(Path::of).toList();
    List<Manifest> all = paths.stream().flatMap(path -> read(path, namespace).stream()).toList();
    if (!values.isEmpty() && paths.stream().noneMatch(ManifestFiles::isChart)) {
      throw new ClusterException(
          "values are for a chart, and %s has no Chart.yaml".formatted(files));
    }
    return all;
  }

  private List<Manifest> read(Path path, String namespace) {
    if (!Files.exists(path)) {
      throw new ClusterException(
          "%s does not exist: --kubernetes takes a folder of manifests, a kustomization or a chart"
              .formatted(path));
    } else if (isChart(path)) {
      return parse(path, "-", chart(path, namespace));
    } else if (KUSTOMIZATIONS.stream().map(path::resolve).anyMatch(Files::exists)) {
      List<String> command = List.of("kubectl", "kustomize", path.toAbsolutePath().toString());
      return parse(path, "-", Tool.run(command, "").orThrow("read " + path));
    }
    return parse(path, path.toString(), "");
  }

  private String chart(Path path, String namespace) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "helm",
                "template",
                "ordeal",
                path.toAbsolutePath().toString(),
                "--include-crds",
                "--namespace=" + namespace));
    values.forEach(file -> command.add("--values=" + file));
    cluster.map(ClusterFacts::optionsOfHelm).ifPresent(command::addAll);
    return Tool.run(command, "").orThrow("read " + path);
  }

  /**
   * Has kubectl turn the YAML into JSON by removing a label that no object has. Another parser
   * could read a value such as {@code yes} differently than the cluster.
   */
  private static List<Manifest> parse(Path path, String source, String input) {
    String objects =
        Tool.run(
                List.of(
                    "kubectl",
                    "label",
                    "--local",
                    "--recursive",
                    "--filename=" + source,
                    "--output=json",
                    Namespace.LABEL + "-"),
                input)
            .orThrow("read " + path);
    try (MappingIterator<ObjectNode> all =
        Json.JSON.readerFor(ObjectNode.class).readValues(objects)) {
      return all.readAll().stream().map(Manifest::new).toList();
    } catch (JacksonException e) {
      throw new ClusterException("cannot read what kubectl makes of " + path);
    }
  }

  static void rememberSecrets(Manifest manifest) {
    manifest
        .allContainers()
        .flatMap(each -> each.path("env").valueStream())
        .forEach(
            each -> Secrets.learn(each.path("name").asString(""), each.path("value").asString("")));
    if (manifest.is("ConfigMap")) {
      manifest
          .json()
          .path("data")
          .forEachEntry((key, value) -> Secrets.learn(key, value.asString("")));
    }
    for (Manifest.Text each : manifest.is("Secret") ? manifest.texts() : List.<Manifest.Text>of()) {
      if (each.path().matches("(data|stringData)\\..*")) {
        // Masking a user such as postgres would hide the service of that name everywhere.
        if (!each.key().matches("(?i).*(user|name|database|db|host|port)")) {
          Secrets.remember(each.value());
          Secrets.remember(Manifest.encoded(each.value()));
        }
        Secrets.learn(each.key(), each.value());
      }
    }
  }
}
