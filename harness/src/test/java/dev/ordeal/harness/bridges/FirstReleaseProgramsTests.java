package dev.ordeal.harness.bridges;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** Compiles and runs programs that were written for release 3eb57d82. They must never be edited. */
class FirstReleaseProgramsTests {
  private static final String EXAMPLES = "dev.ordeal.harness.example.";

  @TempDir private Path classes;

  /** Its trials take half a minute, so {@code .ci/sample} runs them. */
  @Test
  void the_sample_compiles_with_the_options_of_its_pom() throws IOException {
    compile(Path.of("../samples/primary-backup-3eb57d82/src"), "-Xlint:all,-path", "-Werror");
  }

  @Test
  void the_examples_of_the_docs_pass() throws Exception {
    compile(Path.of("src/test/resources/release-3eb57d82"));

    try (URLClassLoader loader = new OldExamples(classes.toUri().toURL())) {
      Events tests =
          EngineTestKit.engine("junit-jupiter")
              .selectors(
                  selectClass(loader.loadClass(EXAMPLES + "LibraryTests")),
                  selectClass(loader.loadClass(EXAMPLES + "ExtensionTests")))
              .execute()
              .testEvents();

      assertThat(tests.failed().list()).isEmpty();
      assertThat(tests.succeeded().count()).isEqualTo(10);
    }
  }

  private void compile(Path sources, String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(List.of("-proc:none", "-d", classes.toString()));
    arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
    try (Stream<Path> files = Files.walk(sources)) {
      files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(arguments::add);
    }
    StringWriter messages = new StringWriter();
    PrintWriter out = new PrintWriter(messages, true);

    int code =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(out, out, arguments.toArray(String[]::new));

    assertThat(code).as(messages.toString()).isZero();
  }

  /** Prefers the old examples to today's, which have the same names. */
  private static final class OldExamples extends URLClassLoader {
    OldExamples(URL classes) {
      super(new URL[] {classes}, FirstReleaseProgramsTests.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.startsWith(EXAMPLES)) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }
}
