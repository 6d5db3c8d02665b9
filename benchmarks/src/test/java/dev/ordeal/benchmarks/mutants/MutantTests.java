package dev.ordeal.benchmarks.mutants;

import static dev.ordeal.benchmarks.mutants.SourceLine.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MutantTests {
  private static final String SAMPLE =
      """
      public class Sample {
        public static String run(int one) {
          StringBuilder text = new StringBuilder("abc");
          if (one == 1) text.append(" taken");
          if (text.isEmpty()) text.append(" empty");
          if (one > 0 && one > 1) text.append(" both");
          text.setCharAt(0, 'A');
          return text + " " + Math.negateExact((long) one);
        }
      }
      """;

  @TempDir private static Path work;

  @BeforeAll
  static void buildSample() throws IOException {
    tool("javac", "-proc:none", Files.writeString(work.resolve("Sample.java"), SAMPLE).toString());
    tool("jar", "cf", work.resolve("sample.jar").toString(), "-C", work.toString(), "Sample.class");
  }

  @Test
  void each_edit_changes_only_its_place() throws Exception {
    assertThat(run(line(4).skip())).isEqualTo("Abc -1");
    assertThat(run(line(5).enter())).isEqualTo("Abc taken empty -1");
    assertThat(run(line(5).assumeTrue("isEmpty"))).isEqualTo("Abc taken empty -1");
    assertThat(run(line(6).neverJump(1))).isEqualTo("Abc taken -1");
    assertThat(run(line(6).neverJump(1), line(6).neverJump(2))).isEqualTo("Abc taken both -1");
    assertThat(run(line(7).drop("setCharAt"))).isEqualTo("abc taken -1");
    assertThat(run(line(8).addToResult("negateExact", 3))).isEqualTo("Abc taken 2");
    assertThat(run(line(8).addToArgument("negateExact", 3))).isEqualTo("Abc taken -4");
    assertThat(run()).isEqualTo("Abc taken -1");
  }

  @Test
  void refuses_a_missing_or_ambiguous_place() {
    assertThatThrownBy(() -> run(line(6).skip()))
        .hasMessage("Sample.run:6 matches 2 conditions, expected one");
    assertThatThrownBy(() -> run(line(4).drop("flush")))
        .hasMessage("Sample.run:4 matches 0 calls of flush, expected one");
  }

  @Test
  void refuses_a_class_that_does_not_verify() {
    assertThatThrownBy(() -> run(line(8).assumeTrue("negateExact")))
        .hasMessageStartingWith("sample does not load: java.lang.VerifyError");
  }

  @Tag("search")
  @ParameterizedTest
  @EnumSource
  void every_mutant_fits_its_published_jar(Library library) {
    assertThat(library.mutants()).extracting(Mutant::name).isNotEmpty().doesNotHaveDuplicates();
    assertThat(library.mutants())
        .allSatisfy(
            mutant ->
                assertThatCode(() -> library.install(mutant, work)).doesNotThrowAnyException());
  }

  private static SourceLine line(int number) {
    return at("Sample", "run", number);
  }

  private static Object run(Edit... edits) throws Exception {
    Path copy = work.resolve("copy.jar");
    Mutant.of("sample", "a test's edit", edits).write(List.of(work.resolve("sample.jar")), copy);
    try (URLClassLoader loader = new URLClassLoader(new URL[] {copy.toUri().toURL()})) {
      return loader.loadClass("Sample").getMethod("run", int.class).invoke(null, 1);
    }
  }

  private static void tool(String name, String... arguments) {
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }
}
