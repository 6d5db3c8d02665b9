package dev.ordeal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the manual's list of types to the code, and to what the manual and the samples import. */
class DocumentedTypesTests {
  private static final Path ROOT = Path.of("../..");
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `(dev\\.ordeal[a-z0-9.]+)` \\| (.*) \\|$");
  private static final Pattern IMPORT =
      Pattern.compile("import (?:static )?(dev\\.ordeal(?:\\.[a-z0-9]+)+\\.[A-Z]\\w*)");

  private static List<String> listed() throws IOException {
    return ROW.matcher(Files.readString(ROOT.resolve("docs/reference/java-api.md")))
        .results()
        .flatMap(row ->
            Stream.of(row.group(2).replace("`", "").split(", ", -1))
                .map(name -> row.group(1) + "." + name))
        .toList();
  }

  @Test
  void each_listed_type_is_public() throws IOException, ClassNotFoundException {
    assertThat(listed()).isNotEmpty();
    for (String name : listed()) {
      Class<?> type = Class.forName(name, false, getClass().getClassLoader());
      assertThat(Modifier.isPublic(type.getModifiers())).as(name).isTrue();
    }
  }

  @Test
  void the_manual_and_the_samples_import_only_listed_types() throws IOException {
    List<String> imported = new ArrayList<>();
    for (String folder : List.of("docs/start", "docs/guides", "docs/reference", "samples")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
        for (Path file :
            files.filter(each -> each.toString().matches(".*\\.(md|java|kt)")).toList()) {
          IMPORT
              .matcher(Files.readString(file))
              .results()
              .forEach(each -> imported.add(each.group(1)));
        }
      }
    }
    assertThat(imported).isNotEmpty().isSubsetOf(listed());
  }
}
