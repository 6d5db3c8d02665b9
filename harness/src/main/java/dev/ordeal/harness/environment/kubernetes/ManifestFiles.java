package dev.ordeal.harness.environment.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.history.text.Json;
import dev.ordeal.report.secret.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The user's manifests, kustomization or chart. They are read without a cluster, and Ordeal creates
 * the objects itself, so that it applies exactly what it has checked.
 *
 * @param values the files with a chart's values
 */
record ManifestFiles(Path path, List<String> values) {
  private static final List<String> KUSTOMIZATIONS =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

  private boolean isChart() {
    return Files.exists(path.resolve("Chart.yaml")) || path.toString().endsWith(".tgz");
  }

  /**
   * Returns the objects for a namespace, and remembers their secrets.
   *
   * @throws ClusterException if they cannot be read
   */
  List<Manifest> read(String namespace) {
    if (!Files.exists(path)) {
      throw new ClusterException(
          "%s does not exist: --kubernetes takes a folder of manifests, a kustomization or a chart"
              .formatted(path));
    }
    if (!isChart() && !values.isEmpty()) {
      throw new ClusterException(
          "values are for a chart, and %s has no Chart.yaml".formatted(path));
    }
    List<Manifest> all;
    if (isChart()) {
      all = parse("-", chart(namespace));
    } else if (KUSTOMIZATIONS.stream().map(path::resolve).anyMatch(Files::exists)) {
      all = parse("-", render(List.of("kubectl", "kustomize", path.toAbsolutePath().toString())));
    } else {
      all = parse(path.toString(), "");
    }
    all.forEach(ManifestFiles::rememberSecrets);
    return all;
  }

  private String chart(String namespace) {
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
    return render(command);
  }

  private String render(List<String> command) {
    return Tool.run(command, "").orThrow("read " + path);
  }

  /**
   * Has kubectl turn the YAML into JSON by removing a label that no object has. Another parser
   * could read a value such as {@code yes} differently than the cluster.
   */
  private List<Manifest> parse(String source, String input) {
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
    } catch (IOException e) {
      throw new ClusterException("cannot read what kubectl makes of " + path);
    }
  }

  private static void rememberSecrets(Manifest manifest) {
    manifest
        .allContainers()
        .flatMap(each -> each.path("env").valueStream())
        .forEach(each -> Secrets.learn(each.path("name").asText(), each.path("value").asText()));
    if (manifest.is("ConfigMap")) {
      manifest.json().path("data").forEachEntry((key, value) -> Secrets.learn(key, value.asText()));
    }
    secretValues(manifest)
        .forEach(
            (key, value) -> {
              // Masking a user such as postgres would hide the service of that name everywhere.
              if (!key.matches("(?i).*(user|name|database|db|host|port)")) {
                Secrets.remember(value);
                Secrets.remember(Base64.getEncoder().encodeToString(value.getBytes(UTF_8)));
              }
              Secrets.learn(key, value);
            });
  }

  /** Returns the decoded values of a Secret by their keys. */
  static Map<String, String> secretValues(Manifest manifest) {
    Map<String, String> values = new TreeMap<>();
    if (manifest.is("Secret")) {
      manifest
          .json()
          .path("data")
          .forEachEntry((key, value) -> values.put(key, decoded(value.asText())));
      manifest
          .json()
          .path("stringData")
          .forEachEntry((key, value) -> values.put(key, value.asText()));
    }
    return values;
  }

  private static String decoded(String base64) {
    try {
      return new String(Base64.getMimeDecoder().decode(base64), UTF_8);
    } catch (IllegalArgumentException refusedByTheCluster) {
      return base64;
    }
  }
}
