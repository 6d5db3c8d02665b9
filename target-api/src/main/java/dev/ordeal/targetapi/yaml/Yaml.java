package dev.ordeal.targetapi.yaml;

import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextFile;
import dev.ordeal.report.secret.Secrets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads YAML 1.2 into values that know their position in the file. */
public final class Yaml {

  private Yaml() {}

  /**
   * Reads a file with one document.
   *
   * @throws FileException if it cannot be read or is not valid YAML
   */
  public static Value read(Path file) {
    return read(file, Limits.YAML_VALUES);
  }

  /** The same, with another limit on its keys and values. */
  public static Value read(Path file, int mostValues) {
    try {
      return parse(file.toString(), TextFile.readWhole(file, Limits.YAML_BYTES), mostValues);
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
    return parse(name, text, Limits.YAML_VALUES);
  }

  /** The same, with another limit on its keys and values. */
  public static Value parse(String name, String text, int mostValues) {
    LoadSettings settings =
        LoadSettings.builder()
            .setLabel(name)
            .setSchema(new CoreSchema())
            // A smaller buffer is copied again and again for a long word.
            .setBufferSize(text.length() + 1)
            // Fields reports both with a better message.
            .setAllowDuplicateKeys(true)
            .setAllowNonScalarKeys(true)
            .setMaxAliasesForCollections(Limits.YAML_VALUES)
            .build();
    try {
      new Parse(settings).parseString(text).forEach(new YamlLimits(name, mostValues)::accept);
      Optional<Node> root = new Compose(settings).composeString(text);
      root.ifPresent(node -> learnSecrets("", node));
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

  private static void learnSecrets(String key, Node node) {
    if (node instanceof MappingNode mapping) {
      mapping
          .getValue()
          .forEach(each -> learnSecrets(scalar(each.getKeyNode()), each.getValueNode()));
    } else if (node instanceof SequenceNode list) {
      Secrets.learn(list.getValue().stream().map(Yaml::scalar).toList());
      list.getValue().stream()
          .filter(each -> !(each instanceof ScalarNode))
          .forEach(each -> learnSecrets("", each));
    } else {
      Secrets.learn(key, scalar(node));
    }
  }

  private static String scalar(Node node) {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "";
  }

  /** Names what copying from a page leaves in a file. */
  public static String hint(String text) {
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
