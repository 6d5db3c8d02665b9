package dev.ordeal.harness.target.paxos;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.targetapi.log.Log;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;

/** Finds the runnable jar of the node, and the Dockerfile beside it. */
final class NodeJar {
  /** The system property that names the jar. */
  static final String PROPERTY = "ordeal.target-node.jar";

  static final String NAME = "target-node.jar";

  /** The places of the jar in a distribution and in the source tree. */
  private static final List<String> PLACES =
      List.of(NAME, "lib/" + NAME, "target-node/target/" + NAME);

  /** The root of the source tree is three directories above {@code harness/target/classes}. */
  private static final int LEVELS = 4;

  static final String MAIN = "dev.ordeal.node.Main";

  /** What a node needs, and a project that depends on the harness does not get. */
  static final List<String> LIBRARIES =
      List.of(
          "org.slf4j:slf4j-api:2.0.20",
          "ch.qos.logback:logback-classic:1.6.10",
          "io.netty:netty-codec-http:4.2.22.Final",
          "io.prometheus:prometheus-metrics-core:1.10.0",
          "io.prometheus:prometheus-metrics-exposition-textformats:1.10.0");

  /** A class of each of those besides logging. */
  private static final List<String> OF_LIBRARIES =
      List.of(
          "io/netty/handler/codec/http/HttpServerCodec.class",
          "io/prometheus/metrics/core/metrics/Counter.class",
          "io/prometheus/metrics/expositionformats/PrometheusTextFormatWriter.class");

  private NodeJar() {}

  /**
   * Returns the class path of a node: its jar, or that of this program if it contains the node's
   * classes instead. The latter happens in the runnable jar, and in a program that uses Ordeal as a
   * library.
   *
   * @throws IllegalStateException if the node's code is missing; the message tells how to get it
   */
  static ClassPath classPath(NodeView.World world) {
    return find()
        // In a container only the name matters: the Dockerfile puts the jar where all images have
        // their classes.
        .map(jar -> ClassPath.of(world == NodeView.World.CONTAINER ? Path.of(NAME) : jar))
        .orElseGet(NodeJar::ofThisProgram);
  }

  /** Returns this program's class path, after the node's libraries if it lacks any of them. */
  static ClassPath ofThisProgram() {
    boolean hasAll =
        Log.usesLogback()
            && OF_LIBRARIES.stream()
                .allMatch(file -> NodeJar.class.getClassLoader().getResource(file) != null);
    ClassPath own = ClassPath.ofThisProgram().withClassesOf(NodeJar.class);
    return hasAll
        ? own
        : own.withFiles(
            ClassPath.maven(LIBRARIES.toArray(String[]::new)).entries().toArray(Path[]::new));
  }

  /** Returns the jar; empty if there is none, but this program has the node's classes. */
  static Optional<Path> find() {
    try {
      return Optional.of(locate());
    } catch (IllegalStateException e) {
      boolean named = System.getProperty(PROPERTY) != null;
      String main = MAIN.replace('.', '/') + ".class";
      if (named || NodeJar.class.getClassLoader().getResource(main) == null) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /**
   * Finds the jar.
   *
   * @throws IllegalStateException if there is none; the message tells how to get it
   */
  static Path locate() {
    String named = System.getProperty(PROPERTY);
    if (named != null) {
      return locateNamed(Path.of(named));
    }
    CodeSource source = NodeJar.class.getProtectionDomain().getCodeSource();
    if (source == null) {
      throw missing("");
    }
    try {
      return locateAbove(Path.of(source.getLocation().toURI()));
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate the harness: " + e.getMessage(), e);
    }
  }

  private static Path locateNamed(Path jar) {
    if (!Files.isRegularFile(jar)) {
      throw missing("-D" + PROPERTY + " names " + jar + ", which is not a file; ");
    }
    return jar.toAbsolutePath();
  }

  static Path locateAbove(Path ourselves) {
    Path directory = ourselves.toAbsolutePath().getParent();
    for (int i = 0; i < LEVELS && directory != null; i++) {
      for (String place : PLACES) {
        Path jar = directory.resolve(place);
        if (Files.isRegularFile(jar)) {
          return jar;
        }
      }
      directory = directory.getParent();
    }
    throw missing("");
  }

  private static IllegalStateException missing(String what) {
    return new IllegalStateException(
        "target paxos needs "
            + NAME
            + ": "
            + what
            + "build it with 'mvn -pl target-node -am package', or name it with -D"
            + PROPERTY
            + "=FILE");
  }

  /**
   * Finds the Dockerfile: next to the jar in a distribution, one directory up in the source tree.
   *
   * @throws IllegalStateException if there is none
   */
  static Path dockerfile(Path jar) {
    Path beside = jar.resolveSibling("Dockerfile");
    Path above = jar.getParent().resolveSibling("Dockerfile");
    if (Files.isRegularFile(beside)) {
      return beside;
    }
    if (Files.isRegularFile(above)) {
      return above;
    }
    throw new IllegalStateException(
        "target paxos has no Dockerfile: expected " + beside + " or " + above);
  }
}
