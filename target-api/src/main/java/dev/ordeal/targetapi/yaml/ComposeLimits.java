package dev.ordeal.targetapi.yaml;

import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Holds Compose files to the limits of YAML, since Compose would write out any alias. */
public final class ComposeLimits {
  private final Set<Path> seen = new HashSet<>();
  private final BiConsumer<Path, Value> reader;

  private ComposeLimits(BiConsumer<Path, Value> reader) {
    this.reader = reader;
  }

  /**
   * Returns the limit that one of these files exceeds, or a file that they include or extend.
   *
   * @param reader receives each file that is within the limits
   */
  public static Optional<String> refusal(List<Path> files, BiConsumer<Path, Value> reader) {
    ComposeLimits limits = new ComposeLimits(reader);
    return files.stream().map(limits::check).flatMap(Optional::stream).findFirst();
  }

  /** Compose is the judge of all other mistakes. */
  private Optional<String> check(Path file) {
    try {
      if (!Files.isRegularFile(file) || !seen.add(file.toRealPath())) {
        return Optional.empty();
      }
      // Compose allows tabs in more places.
      Value root =
          Yaml.parse(
              file.toString(),
              TextFile.readWhole(file, Limits.YAML_BYTES).replace('\t', ' '),
              Limits.COMPOSE_VALUES);
      Stream<Value> included =
          field(root, "include")
              .flatMap(each -> Stream.concat(Stream.of(each), field(each, "path")));
      Stream<Value> extended =
          field(root, "services")
              .flatMap(all -> all.entries().values().stream())
              .flatMap(service -> field(service, "extends"))
              .flatMap(base -> field(base, "file"));
      reader.accept(file, root);
      return Stream.concat(included, extended)
          .map(name -> check(file.resolveSibling(name.scalar())))
          .flatMap(Optional::stream)
          .findFirst();
    } catch (IOException e) {
      return Optional.of("cannot read " + file + ": " + e.getMessage());
    } catch (FileException e) {
      return e.getCause() instanceof Limits.Exceeded
          ? Optional.of(e.getMessage())
          : Optional.empty();
    }
  }

  /** Returns the value of a key, or its elements if it is a list. */
  public static Stream<Value> field(Value parent, String key) {
    return Stream.of(parent)
        .filter(Value::isMapping)
        .flatMap(each -> Stream.ofNullable(each.entries().get(key)))
        .flatMap(
            each -> each.isList() && !each.isEmptyList() ? each.list().stream() : Stream.of(each));
  }
}
