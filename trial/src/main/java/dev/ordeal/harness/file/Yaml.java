package dev.ordeal.harness.file;

import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextFile;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads YAML 1.2 into values that know their position in the file. */
public final class Yaml {
  private static final Pattern LONG_NUMBER =
      Pattern.compile("[-+.\\d]{" + (Limits.DIGITS + 1) + ",}");

  private Yaml() {}

  /**
   * Reads a file with one document.
   *
   * @throws FileException if it cannot be read or is not valid YAML
   */
  public static Value read(Path file) {
    try {
      return parse(file.toString(), TextFile.readWhole(file, Limits.YAML_BYTES));
    } catch (NoSuchFileException e) {
      throw new FileException("cannot read " + file + ": there is no such file", e);
    } catch (java.io.IOException e) {
      throw new FileException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /**
   * Reads a text with one document.
   *
   * @param name the name of the text in error messages
   * @throws FileException if it is not valid YAML
   */
  public static Value parse(String name, String text) {
    LoadSettings settings =
        LoadSettings.builder()
            .setLabel(name)
            .setSchema(new CoreSchema())
            // A smaller buffer is copied again and again for a long word.
            .setBufferSize(text.length() + 1)
            // Fields reports both with a better message.
            .setAllowDuplicateKeys(true)
            .setAllowNonScalarKeys(true)
            .build();
    try {
      checkLimits(name, new Parse(settings).parseString(text));
      Optional<Node> root = new Compose(settings).composeString(text);
      return new Value(
          name, root.orElseThrow(() -> new FileException(name + ":1:1: the file is empty")));
    } catch (MarkedYamlEngineException e) {
      String problem = e.getProblem() == null ? e.getContext() : e.getProblem();
      Optional<Mark> mark = e.getProblemMark().or(e::getContextMark);
      throw new FileException(
          place(name, mark)
              + "invalid YAML: "
              + oneLine(problem == null ? "" : problem)
              + hint(text),
          e);
    } catch (YamlEngineException e) {
      throw new FileException(
          name + ": invalid YAML: " + oneLine(String.valueOf(e.getMessage())), e);
    }
  }

  /** Refuses what the library would follow without end, or until the stack ends. */
  private static void checkLimits(String name, Iterable<Event> events) {
    Deque<Optional<Anchor>> open = new ArrayDeque<>();
    for (Event event : events) {
      if (event instanceof CollectionStartEvent start) {
        open.push(start.getAnchor());
      } else if (event instanceof CollectionEndEvent) {
        open.pop();
      } else if (event instanceof AliasEvent alias && open.contains(alias.getAnchor())) {
        throw new FileException(
            place(name, event.getStartMark())
                + "*"
                + alias.getAlias().getValue()
                + " refers to a value that it is part of");
      } else if (event instanceof ScalarEvent scalar
          && LONG_NUMBER.matcher(scalar.getValue()).matches()) {
        throw new FileException(place(name, event.getStartMark()) + Limits.TOO_MANY_DIGITS);
      }
      if (open.size() > Limits.DEPTH) {
        throw new FileException(place(name, event.getStartMark()) + Limits.TOO_DEEP);
      }
    }
  }

  /** Names what copying from a page leaves in a file. */
  private static String hint(String text) {
    if (text.stripLeading().startsWith("```")) {
      return "; remove the lines with ```";
    }
    return text.indexOf('\u00a0') >= 0 ? "; the file has no-break spaces, which are no blanks" : "";
  }

  /** Formats a position as compilers do, with line and column from 1: {@code nightly.yml:3:7: }. */
  static String place(String name, Optional<Mark> mark) {
    return position(name, mark) + ": ";
  }

  static String position(String name, Optional<Mark> mark) {
    return mark.map(at -> name + ":" + (at.getLine() + 1) + ":" + (at.getColumn() + 1))
        .orElse(name);
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s+", " ").strip();
  }
}
