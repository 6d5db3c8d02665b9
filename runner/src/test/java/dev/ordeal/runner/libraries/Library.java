package dev.ordeal.runner.libraries;

import dev.ordeal.harness.target.ClassPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** A library whose tests are on Maven Central, and the packages of them that are run. */
enum Library {
  NETTY_TESTSUITE(
      "io.netty.testsuite.transport(.socket)?", 3, "io.netty:netty-testsuite:4.2.17.Final"),
  NETTY_COMMON(
      "io.netty.util(.concurrent)?",
      1,
      "io.netty:netty-common:jar:tests:4.2.17.Final",
      "io.netty:netty-common:4.2.17.Final"),
  AVRO(
      "org.apache.avro.(file|generic|message|reflect|specific|util)",
      1,
      "org.apache.avro:avro:jar:tests:1.12.0",
      "org.apache.avro:avro:1.12.0",
      "org.junit.vintage:junit-vintage-engine:5.14.3",
      "org.hamcrest:hamcrest-library:2.2"),
  COMMONS_IO(
      "org.apache.commons.io.(channels|file|monitor|output|serialization)",
      1,
      "commons-io:commons-io:jar:tests:2.20.0",
      "commons-io:commons-io:2.20.0",
      "org.junit-pioneer:junit-pioneer:1.9.1",
      "com.google.jimfs:jimfs:1.3.0",
      "org.apache.commons:commons-lang3:3.18.0",
      "commons-codec:commons-codec:1.18.0"),
  COMMONS_LANG(
      "org.apache.commons.lang3.(concurrent|concurrent.locks|event|reflect)",
      1,
      "org.apache.commons:commons-lang3:jar:tests:3.18.0",
      "org.apache.commons:commons-lang3:3.18.0",
      "org.junit-pioneer:junit-pioneer:1.9.1",
      "org.easymock:easymock:5.6.0"),
  COMMONS_POOL(
      "org.apache.commons.pool2(.impl)?",
      1,
      "org.apache.commons:commons-pool2:jar:tests:2.12.1",
      "org.apache.commons:commons-pool2:2.12.1",
      "org.apache.commons:commons-lang3:3.18.0");

  private static final List<String> TOOLS =
      List.of(
          "org.junit.jupiter:junit-jupiter:5.14.3",
          "org.junit.platform:junit-platform-launcher:1.14.3",
          "org.assertj:assertj-core:3.27.7",
          "org.mockito:mockito-core:4.11.0");

  private final Pattern classes;
  private final int parts;

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<String> artifacts;

  /**
   * Describes a library.
   *
   * @param parts into how many cases its classes are dealt
   * @param artifacts the jar of the tests, followed by what they need
   */
  Library(String packages, int parts, String... artifacts) {
    this.classes = Pattern.compile(packages + "\\.(Test\\w+|\\w+Test)");
    this.parts = parts;
    this.artifacts = List.of(artifacts);
  }

  int parts() {
    return parts;
  }

  /** Fetches its jars; the first one has the tests. */
  List<Path> jars() {
    List<String> all = new ArrayList<>(artifacts);
    all.addAll(1, TOOLS);
    return ClassPath.maven(all.toArray(String[]::new)).entries();
  }

  /** Returns all its test classes, in alphabetical order. */
  List<String> classes() throws IOException {
    try (ZipFile jar = new ZipFile(jars().get(0).toFile())) {
      return jar.stream()
          .map(ZipEntry::getName)
          .filter(file -> file.endsWith(".class"))
          .map(file -> file.replace(".class", "").replace('/', '.'))
          .filter(classes.asMatchPredicate())
          .sorted()
          .toList();
    }
  }

  /** Returns the classes of a part, counted from 1. They are dealt in turn. */
  List<String> classes(int part) throws IOException {
    List<String> all = classes();
    return IntStream.range(0, all.size())
        .filter(i -> i % parts == part - 1)
        .mapToObj(all::get)
        .toList();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
