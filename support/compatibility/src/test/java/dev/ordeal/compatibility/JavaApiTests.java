package dev.ordeal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.compatibility.Marks.Mark;
import dev.ordeal.compatibility.TypeSignature.Mention;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the classes of all published modules together, since classes move between their jars. */
class JavaApiTests {
  /** The packages that called themselves internal in the release e7b52026. Never add to these. */
  private static final Pattern EXEMPT =
      Pattern.compile("dev\\.ordeal\\.check\\.(calls|explain|monitor|register|search)\\.[A-Z]");

  private static Signatures release;
  private static Signatures today;
  private static Marks marks;

  @BeforeAll
  static void read() throws IOException {
    // A module's entry is MODULE/target/classes or MODULE/target/NAME.jar.
    Path root = Path.of("../..").toRealPath();
    List<Path> classPath = new ArrayList<>();
    List<Path> sources = new ArrayList<>();
    for (String each : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path entry = Path.of(each);
      Path source = entry.resolveSibling("../src/main/java").normalize();
      if (Files.exists(entry) && Files.exists(source) && entry.toRealPath().startsWith(root)) {
        classPath.add(entry);
        sources.add(source);
      }
    }
    assertThat(classPath)
        .as("the modules of this tree on the class path; with mvn -pl, add -am")
        .isNotEmpty();
    release = Release.signatures();
    today = Signatures.of(classPath);
    marks = new Marks(sources);
  }

  @Test
  void nothing_public_of_the_release_is_gone_or_changed(@TempDir Path directory)
      throws IOException {
    assertThat(release.isVisible("dev/ordeal/harness/Trial")).isTrue();
    Release.failOn(
        Breaks.between(release, today, directory).stream()
            .filter(line -> !EXEMPT.matcher(line).lookingAt())
            .toList(),
        "These changes break programs that use a release; add and deprecate instead. Only types that"
            + " were added after 5dab7b42 and have always been internal are not offered");
  }

  @Test
  void each_package_says_whether_it_is_api() throws IOException {
    List<String> packages = new ArrayList<>();
    for (Path root : marks.sources()) {
      try (Stream<Path> files = Files.walk(root)) {
        files
            .filter(file -> file.toString().endsWith(".java"))
            .forEach(file -> packages.add(root.relativize(file.getParent()).toString()));
      }
    }
    Release.failOn(
        packages.stream()
            .distinct()
            .filter(name -> marks.ofPackage(name).isEmpty())
            .map(JavaApiTests::dotted)
            .toList(),
        "These need a package-info.java with the paragraph \"<p>This package is API.\" or \"<p>This"
            + " package is internal.\"");
  }

  @Test
  void a_new_public_type_in_an_api_package_says_whether_it_is_api() {
    Release.failOn(
        offered()
            .filter(type -> type.outer().isEmpty() && today.isVisible(type.name()))
            .filter(type -> !release.isVisible(type.name()))
            .filter(type -> marks.ofPackage(type.packageName()).equals(Optional.of(Mark.API)))
            .filter(type -> marks.ofType(type.name()).isEmpty())
            .map(type -> dotted(type.name()))
            .toList(),
        "These new types are public in an API package. Make them package-private, or if users need"
            + " them, add the paragraph \"<p>This type is API.\" to their Javadoc. If only other"
            + " packages of Ordeal need them, add \"<p>This type is internal.\"");
  }

  @Test
  void no_api_signature_names_an_internal_type_unless_it_did_in_the_release() {
    List<String> leaks = new ArrayList<>();
    for (TypeSignature type : offered().filter(each -> marks.isApi(each.name())).toList()) {
      // A method that overrides an inherited one offers nothing new.
      List<Mention> old =
          Stream.concat(Stream.of(type.name()), type.supertypes().stream())
              .flatMap(name -> release.find(name).stream())
              .flatMap(each -> each.mentions().stream())
              .toList();
      for (Mention mention : type.mentions()) {
        if (!old.contains(mention) && isLeak(mention)) {
          String member = mention.member().map(name -> "." + name).orElse("");
          leaks.add(dotted(type.name()) + member + " names " + dotted(mention.type()));
        }
      }
    }
    Release.failOn(leaks, "These signatures of the API name internal types");
  }

  /** A supertype that programs cannot name only shares code. */
  private static boolean isLeak(Mention mention) {
    return today.isVisible(mention.type())
        ? !marks.isApi(mention.type())
        : mention.member().isPresent();
  }

  /** What is deprecated from its first day only brings back the API of an older release. */
  private static Stream<TypeSignature> offered() {
    return today.all().stream().filter(type -> !type.isDeprecated());
  }

  private static String dotted(String name) {
    return name.replace('/', '.');
  }
}
