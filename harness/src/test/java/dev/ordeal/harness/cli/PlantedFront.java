package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.search.SearchRecord;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Searches {@code support/planted/calls.yml}, whose front has several bugs to choose from. */
final class PlantedFront {
  static final Path PLANTED = Path.of("../support/planted").toAbsolutePath().normalize();

  private final Path folder;
  private final int port;
  private List<String> tests;

  PlantedFront(Path folder) throws IOException {
    this.folder = folder;
    TestEngine.engine();
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    useScript(PLANTED.resolve("call-test.sh"));
  }

  int port() {
    return port;
  }

  void useScript(Path script) {
    useTests("--", "env", "FRONT=127.0.0.1:" + port, "bash", script.toString());
  }

  /** Sets the last words of each command, which say what the tests are. */
  void useTests(String... words) {
    tests = List.of(words);
  }

  Result run(String... words) {
    return Result.of(
            Stream.of(
                    Stream.of(words),
                    Stream.of("--store=" + folder.resolve("runs")),
                    tests.stream())
                .flatMap(some -> some)
                .toArray(String[]::new))
        .unwrapped();
  }

  static String command(String variant) {
    return "command: [perl, /front.pl, " + variant + "]";
  }

  /**
   * Searches the stack with further keys of the front.
   *
   * @param others further lines below {@code services}
   */
  Result explore(String front, String others, Stream<String> options) throws IOException {
    return explore(front, others, List.of(), options);
  }

  /** The same with further files. */
  Result explore(String front, String others, List<Path> files, Stream<String> options)
      throws IOException {
    Path more =
        Files.writeString(
            folder.resolve("more.yml"),
            """
            services:
              front: {%s, ports: ['%s:8000'], volumes: ['%s/call-test.sh:/test.sh:ro']}
            %s\
            """
                .formatted(front, port, PLANTED, others.indent(2)));
    return run(
        Stream.concat(
                Stream.of(
                    "explore",
                    Stream.concat(Stream.of(PLANTED.resolve("calls.yml"), more), files.stream())
                        .map(Path::toString)
                        .collect(Collectors.joining(",", "--compose=", ""))),
                options)
            .toArray(String[]::new));
  }

  Path page() {
    return folder.resolve("runs/searches/recovery/latest");
  }

  SearchRecord record() throws IOException {
    return SearchRecord.read(page()).orElseThrow();
  }

  RecoveryCell cell(String service, String fault) throws IOException {
    return new RecoveryTable(record().recovery()).cell(service, fault).orElseThrow();
  }

  Path scenarioIn(String subfolder) throws IOException {
    try (Stream<Path> files = Files.list(page().resolve(subfolder))) {
      return files.findFirst().orElseThrow().toRealPath();
    }
  }

  void assertStoresNoRequest() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("runs"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, ISO_8859_1))
            .as("%s", file)
            .doesNotContain("query-value", "header-value", "body-value");
      }
    }
  }

  static void assertEnds(Result result, int exitCode, String... words) {
    assertThat(result.out() + result.err()).contains(words);
    assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
  }
}
