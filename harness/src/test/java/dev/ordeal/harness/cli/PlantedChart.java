package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Searches {@code support/planted/chart} in the cluster of {@code .ci/cluster}. */
final class PlantedChart {
  static final String CONTEXT = "ordeal-ci";
  static final String ADMIN = "ordeal-ci-admin";
  static final Path CHART = PlantedFront.PLANTED.resolve("chart");

  private final Path folder;
  private final int port;
  private String context = CONTEXT;
  private Path manifests = CHART;
  private List<String> tests;

  PlantedChart(Path folder) throws IOException {
    needCluster();
    this.folder = folder;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    tests = List.of("--", "sh", "-c", smokeTest());
  }

  static void needCluster() throws IOException {
    Needs.that(
        Prerequisite.KUBERNETES,
        System.getenv("KUBECONFIG") != null
            && shell("kubectl --context " + CONTEXT + " get --raw /readyz").equals("ok"),
        "the cluster of .ci/cluster is not up, or its variables are not set");
  }

  /** Returns the output of a line for the shell, without its errors. */
  static String shell(String line) throws IOException {
    Process process =
        new ProcessBuilder("sh", "-c", line).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
  }

  String smokeTest() {
    return "FRONT=127.0.0.1:%s bash %s/call-test.sh".formatted(port, PlantedFront.PLANTED);
  }

  int port() {
    return port;
  }

  void useContext(String name) {
    context = name;
  }

  void useManifests(Path path) {
    manifests = path;
  }

  void useTests(String... words) {
    tests = List.of(words);
  }

  Result run(String... words) {
    return Result.of(
            Stream.of(
                    Stream.of(words),
                    Stream.of("--context=" + context, "--store=" + folder.resolve("runs")),
                    tests.stream())
                .flatMap(some -> some)
                .toArray(String[]::new))
        .unwrapped();
  }

  /** Searches the chart with these values, in one copy at a time. */
  Result explore(String values, String... options) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "explore",
                "--kubernetes=" + manifests,
                "--port=" + port + ":front:80",
                "--threads=1",
                "--set=recovery-limit=20s"));
    if (!values.isEmpty()) {
      words.add("--set=values=" + Files.writeString(folder.resolve("values.yml"), values));
    }
    words.addAll(List.of(options));
    return run(words.toArray(String[]::new));
  }

  Path page() {
    return folder.resolve("runs/searches/recovery/latest");
  }

  RecoveryCell cell(String service, String fault) throws IOException {
    return new RecoveryTable(SearchRecord.read(page()).orElseThrow().recovery())
        .cell(service, fault)
        .orElseThrow();
  }
}
