package dev.ordeal.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads whether packages and types are API. They say it in a paragraph of their Javadoc, since an
 * annotation would need a jar that all modules and their users share.
 *
 * @param sources the directories of the sources of all modules
 */
record Marks(List<Path> sources) {
  private static final Pattern MARK =
      Pattern.compile("(?m)^ \\* <p>This (package|type) is (API|internal)\\.");

  enum Mark {
    API,
    INTERNAL
  }

  /** Returns the mark of a package such as {@code a/b}; empty if it has none, or both. */
  Optional<Mark> ofPackage(String name) {
    return in(name + "/package-info.java", "package");
  }

  /** Returns the mark that a type or the top-level type around it has itself. */
  Optional<Mark> ofType(String name) {
    return in(name.replaceFirst("\\$.*", "") + ".java", "type");
  }

  boolean isApi(String type) {
    return ofType(type)
        .or(() -> ofPackage(type.substring(0, type.lastIndexOf('/'))))
        .equals(Optional.of(Mark.API));
  }

  private Optional<Mark> in(String file, String kind) {
    List<Mark> marks =
        sources.stream()
            .map(root -> root.resolve(file))
            .filter(Files::exists)
            .flatMap(source -> MARK.matcher(read(source)).results())
            .filter(mark -> mark.group(1).equals(kind))
            .map(mark -> mark.group(2).equals("API") ? Mark.API : Mark.INTERNAL)
            .distinct()
            .toList();
    return marks.size() == 1 ? Optional.of(marks.get(0)) : Optional.empty();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
