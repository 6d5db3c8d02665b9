package dev.ordeal.targetapi.yaml;

import dev.ordeal.history.text.Limits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/** Measures YAML as if its aliases were written out, before any value is built. */
final class YamlLimits {
  private static final Pattern LONG_NUMBER =
      Pattern.compile("[-+.\\d]{" + (Limits.DIGITS + 1) + ",}");

  private record Size(int values, int characters, int depth) {}

  /** A list or mapping that has not ended, and the counts before it. */
  private record Open(Optional<Anchor> anchor, Size before) {}

  private final String name;
  private final int mostValues;
  private final Deque<Open> open = new ArrayDeque<>();
  private final Map<Anchor, Size> anchored = new HashMap<>();
  private int values;
  private int characters;

  /** The greatest depth since the innermost open list or mapping began. */
  private int deepest;

  YamlLimits(String name, int mostValues) {
    this.mostValues = mostValues;
    this.name = name;
  }

  /** Counts the next event, and throws a {@link FileException} if it exceeds a limit. */
  void accept(Event event) {
    if (event instanceof CollectionStartEvent start) {
      start.getAnchor().ifPresent(anchored::remove);
      open.push(new Open(start.getAnchor(), new Size(values, characters, deepest)));
      deepest = 0;
      add(new Size(1, 0, 0), event);
    } else if (event instanceof CollectionEndEvent) {
      Open ended = open.pop();
      Size before = ended.before();
      Size size =
          new Size(
              values - before.values(), characters - before.characters(), deepest - open.size());
      ended.anchor().ifPresent(anchor -> anchored.putIfAbsent(anchor, size));
      deepest = Math.max(deepest, before.depth());
    } else if (event instanceof AliasEvent alias) {
      if (open.stream().anyMatch(each -> each.anchor().equals(alias.getAnchor()))) {
        throw refusal(
            event, "*" + alias.getAlias().getValue() + " refers to a value that it is part of");
      }
      add(anchored.getOrDefault(alias.getAlias(), new Size(1, 0, 0)), event);
    } else if (event instanceof ScalarEvent scalar) {
      if (LONG_NUMBER.matcher(scalar.getValue()).matches()) {
        throw refusal(event, Limits.TOO_MANY_DIGITS);
      }
      Size size = new Size(1, scalar.getValue().length(), 0);
      scalar.getAnchor().ifPresent(anchor -> anchored.put(anchor, size));
      add(size, event);
    }
  }

  private void add(Size size, Event event) {
    values += size.values();
    characters += size.characters();
    deepest = Math.max(deepest, open.size() + size.depth());
    if (deepest > Limits.DEPTH) {
      throw refusal(event, Limits.TOO_DEEP);
    }
    if (values > mostValues || characters > Limits.YAML_BYTES) {
      String limit =
          values > mostValues ? mostValues + " values" : (Limits.YAML_BYTES >> 20) + " MiB of text";
      throw refusal(event, "with its aliases written out, the file has more than " + limit);
    }
  }

  private FileException refusal(Event event, String problem) {
    return new FileException(
        Yaml.place(name, event.getStartMark()) + problem, new Limits.Exceeded(problem));
  }
}
