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
        public static int loop(int times) {
          int sum = 0;
          for (int i = 0; i < times; i++) {
            String name = i < 2 ? null : "a";
            if (i >= 3) sum++;
            if (name != null) sum++;
            if (name == "a") sum++;
            if ("a".equals(name)) sum++;
            sum += Math.abs(i);
            if (i < 0) sum += Math.abs(i);
          }
          return sum;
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
  void each_edit_counts_its_runs_and_those_that_decide_otherwise() throws Exception {
    Mutant mutant =
        Mutant.of(
            "sample",
            "a test's edits",
            at("Sample", "loop", 14).enter(),
            at("Sample", "loop", 15).skip(),
            at("Sample", "loop", 16).enter(),
            at("Sample", "loop", 17).assumeTrue("equals"),
            at("Sample", "loop", 18).makeOdd("abs"),
            at("Sample", "loop", 18).addToArgument("abs", 2),
            at("Sample", "loop", 19).addToResult("abs", 1));
    LineCounter.premain(LineCount.newFile(work).toString());

    call(mutant, "loop", 7);

    List<LineCount> counts = LineCount.read(mutant, work);
    assertThat(counts)
        .extracting(each -> each.differed() + " of " + each.ran())
        .containsExactly("3 of 7", "5 of 7", "2 of 7", "2 of 7", "4 of 7", "7 of 7", "0 of 0");
    assertThat(Miss.of(counts.subList(6, 7), false)).isEqualTo(Miss.NEVER_RAN);
    assertThat(Miss.of(List.of(new LineCount(line(4), 1, 0)), true)).isEqualTo(Miss.NEVER_DIFFERED);
    assertThat(Miss.of(counts, false)).isEqualTo(Miss.DIFFERED_WITHOUT_HARM);
    assertThat(Miss.of(counts, true)).isEqualTo(Miss.HARMED_AND_NOT_NOTICED);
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
    assertThatThrownBy(() -> run(line(8).drop("negateExact")))
        .hasMessageStartingWith("sample does not load: java.lang.VerifyError");
  }

  @Tag("search")
  @ParameterizedTest
  @EnumSource
  void every_mutant_fits_its_published_jar(Library library) {
    assertThat(library.mutants()).extracting(Mutant::name).isNotEmpty().doesNotHaveDuplicates();
    assertThat(library.mutants())
        .allSatisfy(mutant ->
            assertThatCode(() -> library.install(mutant, work)).doesNotThrowAnyException());
  }

  private static SourceLine line(int number) {
    return at("Sample", "run", number);
  }

  private static Object run(Edit... edits) throws Exception {
    return call(Mutant.of("sample", "a test's edit", edits), "run", 1);
  }

  private static Object call(Mutant mutant, String method, int argument) throws Exception {
    Path copy = work.resolve("copy.jar");
    mutant.write(List.of(work.resolve("sample.jar")), copy);
    try (URLClassLoader loader = new URLClassLoader(new URL[] {copy.toUri().toURL()})) {
      return loader.loadClass("Sample").getMethod(method, int.class).invoke(null, argument);
    }
  }

  private static void tool(String name, String... arguments) {
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }
}
