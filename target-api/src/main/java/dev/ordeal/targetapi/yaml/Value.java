package dev.ordeal.targetapi.yaml;

import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.workload.settings.Durations;
import dev.ordeal.workload.settings.Nearest;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A value in a YAML file. Each accessor expects one type; a value of another type is an error in
 * one line with the position of the value.
 */
public final class Value {
  private static final Pattern SHARE = Pattern.compile("(100(\\.0{1,9})?|\\d{1,2}(\\.\\d{1,9})?)%");
  private static final Pattern NO_TEXT = Pattern.compile("(?i)[-+]?\\d[\\d.e+-]*|true|false");
  private static final int SHOWN_LENGTH_MAX = 60;
  private static final String VERSION = "version";

  /** The property of a replaced text that holds what the file says. */
  private static final String WRITTEN = "written";

  private final String file;
  private final Node node;

  Value(String file, Node node) {
    this.file = file;
    this.node = node;
  }

  /** Returns a value with this text, such as a default, at the same position in the file. */
  public Value withText(String word) {
    return new Value(
        file,
        new ScalarNode(
            Tag.STR, true, word, ScalarStyle.PLAIN, node.getStartMark(), node.getEndMark()));
  }

  /**
   * Returns a copy in which each scalar other than a key has the text, whole number or flag that a
   * function gives it. A changed text of digits also counts as a whole number. Errors show the text
   * as it was written.
   *
   * @param replacement gets the keys that lead to a scalar, as in {@code /sql/setup}, and the
   *     scalar
   */
  public Value withScalars(BiFunction<String, Value, ?> replacement) {
    return new Value(file, replaced("", node, replacement));
  }

  private Node replaced(String keys, Node old, BiFunction<String, Value, ?> replacement) {
    if (old instanceof MappingNode mapping) {
      List<NodeTuple> entries =
          mapping.getValue().stream()
              .map(each ->
                  new NodeTuple(
                      each.getKeyNode(),
                      replaced(below(keys, each), each.getValueNode(), replacement)))
              .toList();
      return new MappingNode(
          old.getTag(),
          true,
          entries,
          mapping.getFlowStyle(),
          old.getStartMark(),
          old.getEndMark());
    }
    if (old instanceof SequenceNode list) {
      List<Node> elements =
          list.getValue().stream().map(each -> replaced(keys, each, replacement)).toList();
      return new SequenceNode(
          old.getTag(), true, elements, list.getFlowStyle(), old.getStartMark(), old.getEndMark());
    }
    Value written = new Value(file, old);
    Object next = replacement.apply(keys, written);
    if (next.equals(written.scalar())) {
      return old;
    }
    Node changed = written.withText(next.toString()).node;
    changed.setTag(next instanceof Boolean ? Tag.BOOL : next instanceof Long ? Tag.INT : Tag.STR);
    changed.setProperty(
        WRITTEN, written.isReplaced() ? old.getProperty(WRITTEN) : written.scalar());
    return changed;
  }

  private static String below(String keys, NodeTuple entry) {
    return keys + "/" + (entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "");
  }

  /** Returns whether {@link #withScalars} has changed this scalar. */
  public boolean isReplaced() {
    return node.getProperty(WRITTEN) != null;
  }

  /** Returns an error at the position of this value. */
  public FileException wrong(String message) {
    return new FileException(Yaml.place(file, node.getStartMark()) + message + quotes(message));
  }

  /** Returns an error at the position of this value, with its cause. */
  public FileException wrong(String message, Throwable cause) {
    return new FileException(
        Yaml.place(file, node.getStartMark()) + message + quotes(message), cause);
  }

  /** Names the quotes, if a number or a flag was expected and they make this one a text. */
  private String quotes(String message) {
    boolean quoted =
        node instanceof ScalarNode scalar
            && !scalar.isPlain()
            && NO_TEXT.matcher(scalar()).matches();
    return quoted && message.matches("(?s).*(number|true or false).*")
        ? "; write it without quotes"
        : "";
  }

  /** Returns the fields of a mapping with only these keys. */
  public Fields fields(List<String> keys) {
    if (!(node instanceof MappingNode mapping)) {
      throw wrong("expected a mapping with " + String.join(", ", keys) + ", found " + words());
    }
    return Fields.of(file, this, mapping, keys);
  }

  /** Returns the fields of a whole file, which may give its {@code version} besides these keys. */
  public Fields document(StoredFormat format, List<String> keys) {
    if (!(node instanceof MappingNode mapping)) {
      return fields(keys);
    }
    for (NodeTuple tuple : mapping.getValue()) {
      if (new Value(file, tuple.getKeyNode()).scalar().equals(VERSION)) {
        new Value(file, tuple.getValueNode()).checkVersion(format);
      }
    }
    return fields(Stream.concat(keys.stream(), Stream.of(VERSION)).toList());
  }

  private void checkVersion(StoredFormat format) {
    try {
      format.check(Yaml.position(file, node.getStartMark()), scalar());
    } catch (LaterVersionException e) {
      throw new FileException(e.getMessage(), e);
    }
    whole(1, format.version());
  }

  /** Returns the entries of a mapping with any keys, without duplicates. */
  public Map<String, Value> entries() {
    if (!(node instanceof MappingNode mapping)) {
      throw wrong("expected a mapping, found " + words());
    }
    Map<String, Value> entries = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      Value key = new Value(file, tuple.getKeyNode());
      if (entries.put(key.text(), new Value(file, tuple.getValueNode())) != null) {
        throw key.wrong("'" + key.text() + "' is given twice");
      }
    }
    return entries;
  }

  /** Returns a scalar as a String, Boolean or BigDecimal; null for anything else. */
  public Object plain() {
    if (!(node instanceof ScalarNode scalar) || scalar.getTag().equals(Tag.NULL)) {
      return null;
    }
    if (scalar.getTag().equals(Tag.BOOL)) {
      return Boolean.valueOf(scalar.getValue());
    }
    Optional<BigDecimal> number = Decimals.read(scalar);
    return number.isPresent() ? number.get() : scalar.getValue();
  }

  /** Returns the elements of a non-empty list. */
  public List<Value> list() {
    if (!(node instanceof SequenceNode sequence) || sequence.getValue().isEmpty()) {
      throw wrong("expected a list with at least one element, found " + words());
    }
    List<Value> elements = new ArrayList<>();
    sequence.getValue().forEach(element -> elements.add(new Value(file, element)));
    return elements;
  }

  /** Returns whether this is an empty list. */
  public boolean isEmptyList() {
    return node instanceof SequenceNode sequence && sequence.getValue().isEmpty();
  }

  /** Returns whether this is a mapping. */
  public boolean isMapping() {
    return node instanceof MappingNode;
  }

  /** Returns whether this is a list. */
  public boolean isList() {
    return node instanceof SequenceNode;
  }

  /** Returns whether this is a whole number; {@code 1e3} and {@code 7.0} are, as in JSON. */
  public boolean isWhole() {
    return node instanceof ScalarNode scalar
        && Decimals.read(scalar).map(Decimals::isWhole).orElse(false);
  }

  /** Returns a non-blank text. */
  public String text() {
    if (node instanceof ScalarNode scalar
        && scalar.getTag().equals(Tag.STR)
        && !scalar.getValue().isBlank()) {
      return scalar.getValue();
    }
    throw wrong("expected a word, found " + words());
  }

  /** Returns this value after checking that it is a non-blank text. */
  public Value checkedText() {
    text();
    return this;
  }

  /** Returns a whole number within these inclusive bounds. */
  public long whole(long least, long greatest) {
    if (isWhole() || (isReplaced() && scalar().matches("\\d{1,18}"))) {
      BigDecimal value = Decimals.read((ScalarNode) node).orElseGet(() -> new BigDecimal(scalar()));
      if (value.compareTo(BigDecimal.valueOf(least)) >= 0
          && value.compareTo(BigDecimal.valueOf(greatest)) <= 0) {
        return value.longValueExact();
      }
    }
    throw wrong(
        "expected a whole number from %d to %d, found %s".formatted(least, greatest, words()));
  }

  /** Returns a number above zero and not above the greatest. */
  public double positive(double greatest) {
    if (node instanceof ScalarNode scalar) {
      double value = Decimals.read(scalar).map(BigDecimal::doubleValue).orElse(Double.NaN);
      if (value > 0 && value <= greatest) {
        return value;
      }
    }
    throw wrong(
        "expected a number above 0, at most %s, found %s"
            .formatted(new BigDecimal(greatest).toPlainString(), words()));
  }

  /** Returns a duration above zero, such as {@code 60s}. */
  public Duration length() {
    try {
      Duration length = Durations.parse(scalar());
      if (!length.isZero()) {
        return length;
      }
    } catch (IllegalArgumentException e) {
      throw wrong("expected a duration such as 500ms, 60s, 5m or 8h, found " + words(), e);
    }
    throw wrong("expected a duration above 0, found " + words());
  }

  /** Returns a time since the beginning, which may be {@code 0s}. */
  public Duration moment() {
    try {
      return Durations.parse(scalar());
    } catch (IllegalArgumentException e) {
      throw wrong("expected a time such as 0s, 500ms or 5m, found " + words(), e);
    }
  }

  /** Returns a percentage such as {@code 99.5%} as a number from 0 to 1. */
  public double percent() {
    if (SHARE.matcher(scalar()).matches()) {
      BigDecimal percent = new BigDecimal(scalar().substring(0, scalar().length() - 1));
      return percent.movePointLeft(2).doubleValue();
    }
    throw wrong("expected a share such as 99.5%, at most 100%, found " + words());
  }

  /** Returns true or false. */
  public boolean flag() {
    if (node instanceof ScalarNode scalar && scalar.getTag().equals(Tag.BOOL)) {
      return Boolean.parseBoolean(scalar.getValue());
    }
    throw wrong("expected true or false, found " + words());
  }

  /** Returns one of these words. */
  public String oneOf(List<String> words) {
    String text = scalar();
    if (words.contains(text)) {
      return text;
    }
    throw wrong(
        "expected %s, found %s%s"
            .formatted(
                String.join(" or ", words),
                words(),
                Nearest.of(text, words).map(near -> "; did you mean " + near + "?").orElse("")));
  }

  /** Returns the text of a scalar of any type; empty for a list or a mapping. */
  public String scalar() {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "";
  }

  String words() {
    if (node instanceof MappingNode) {
      return "a mapping";
    }
    if (node instanceof SequenceNode sequence) {
      return sequence.getValue().isEmpty() ? "an empty list" : "a list";
    }
    String text =
        (isReplaced() ? (String) node.getProperty(WRITTEN) : scalar()).replaceAll("\\s+", " ");
    if (text.isEmpty()) {
      return "nothing";
    }
    String shown =
        text.length() <= SHOWN_LENGTH_MAX ? text : text.substring(0, SHOWN_LENGTH_MAX) + "…";
    return (isReplaced() ? "the value of '" : "'") + shown + "'";
  }

  /** Runs a parser, and adds the position of this value to its {@link IllegalArgumentException}. */
  public <T> T checked(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage(), e);
    }
  }
}
