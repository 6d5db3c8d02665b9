package dev.ordeal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import japicmp.exception.JApiCmpException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that the comparison can fail, although it sees only stripped classes. */
class BreaksTests {
  @TempDir Path directory;

  @Test
  void finds_what_breaks_a_binary_or_a_source() throws IOException {
    Signatures before =
        compile(
            "before",
            """
            public static class Gone {}
            public static class Hidden {}
            public static class Closed {}
            public static class Plain implements Cloneable {}
            public interface Grows {}
            public interface Seals {}
            public interface Lambda { void run(); }
            static class Base { public static void inherited() {} }
            public static class Members extends Base {
              public int field;
              public Members(int a) {}
              public void gone() {}
              protected void hook() {}
              public void risky() {}
              public int size() { return 0; }
              public java.util.List<String> names() { return null; }
              public void take(java.util.List<String> names) {}
            }
            """);
    Signatures after =
        compile(
            "after",
            """
            static class Hidden {}
            public static final class Closed implements Seals {}
            public static class Plain {}
            public interface Grows { void more(); }
            public sealed interface Seals {}
            public interface Lambda { default void run() {} }
            static class Base {}
            public static class Members extends Base {
              public Members(long a) {}
              private void hook() {}
              public void risky() throws Exception {}
              public long size() { return 0; }
              public java.util.List<Long> names() { return null; }
              public void take(java.util.List<Long> names) {}
            }
            """);
    assertThat(Breaks.between(before, after, directory))
        .map(line -> line.substring("dev.ordeal.A$".length()))
        .containsExactlyInAnyOrder(
            "Gone: CLASS_REMOVED",
            "Hidden: CLASS_REMOVED",
            "Closed: CLASS_NOW_NOT_EXTENDABLE",
            "Plain is java.lang.Cloneable: INTERFACE_REMOVED",
            "Grows.more(): METHOD_ADDED_TO_INTERFACE",
            "Seals: CLASS_NOW_SEALED",
            "Lambda.run(): METHOD_ABSTRACT_NOW_DEFAULT",
            "Members: METHOD_REMOVED_IN_SUPERCLASS",
            "Members.field: FIELD_REMOVED",
            "Members(int): CONSTRUCTOR_REMOVED",
            "Members.gone(): METHOD_REMOVED",
            "Members.hook(): METHOD_REMOVED",
            "Members.risky(): METHOD_NOW_THROWS_CHECKED_EXCEPTION",
            "Members.size(): METHOD_RETURN_TYPE_CHANGED",
            "Members.names(): METHOD_RETURN_TYPE_GENERICS_CHANGED",
            "Members.take(java.util.List): METHOD_PARAMETER_GENERICS_CHANGED");
  }

  @Test
  void allows_additions_defaults_and_methods_that_move_up() throws IOException {
    Signatures before =
        compile(
            "before",
            """
            public interface Target { String name(); }
            public record Own() implements Target { public String name() { return ""; } }
            public interface Fault { void begin(); void end(); }
            static class Hidden { public static class Nested {} }
            """);
    Signatures after =
        compile(
            "after",
            """
            public interface Target { @Deprecated String name(); default void more() {} }
            public interface Shared extends Target { default String name() { return ""; } }
            public record Own() implements Shared { public void more() {} }
            public interface Fault { void begin(); default void end() {} }
            """);
    assertThat(Breaks.between(before, after, directory)).isEmpty();
  }

  @Test
  void a_type_that_is_internal_from_its_first_day_is_never_offered() throws IOException {
    Signatures first =
        compile("first", "public static class OldInternal { public void kept() {} }");
    Signatures second =
        compile(
            "second",
            """
            public static class NewApi {}
            public static class NewInternal {}
            public static class OldInternal {
              public NewInternal field;
              public void kept() {}
              public java.util.List<NewInternal> added() { return null; }
            }
            """);
    Predicate<String> isApi = name -> name.endsWith("Api");
    Signatures recorded = second.offered(first, isApi);

    assertThat(Breaks.between(recorded, second, directory)).isEmpty();
    assertThat(second.offered(recorded, isApi).jar()).isEqualTo(recorded.jar());
    assertThat(
            Breaks.between(
                recorded, compile("third", "public static class OldInternal {}"), directory))
        .containsExactly(
            "dev.ordeal.A$NewApi: CLASS_REMOVED",
            "dev.ordeal.A$OldInternal.kept(): METHOD_REMOVED");
  }

  @Test
  void fails_if_a_supertype_from_a_library_is_missing() throws IOException {
    for (String type :
        List.of(
            "class Library {} public class B extends",
            "interface Library {} public class B implements")) {
      compile("missing", type + " Library {}");
      Files.delete(directory.resolve("missing/dev/ordeal/A$Library.class"));
      Signatures types = Signatures.of(List.of(directory.resolve("missing")));
      assertThatThrownBy(() -> Breaks.between(types, types, directory))
          .isInstanceOf(JApiCmpException.class)
          .hasMessageContaining("A$Library");
    }
  }

  private Signatures compile(String name, String members) throws IOException {
    Path classes = Files.createDirectories(directory.resolve(name));
    Path source = classes.resolve("A.java");
    Files.writeString(source, "package dev.ordeal; public class A { " + members + " }");
    String[] arguments = {
      "-proc:none", "-cp", classes.toString(), source.toString(), "-d", classes.toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    return Signatures.of(List.of(classes));
  }
}
