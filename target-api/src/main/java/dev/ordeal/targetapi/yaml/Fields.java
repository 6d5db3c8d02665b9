package dev.ordeal.targetapi.yaml;

import dev.ordeal.workload.settings.Nearest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** The fields of a mapping in a YAML file, without unknown or duplicate keys. */
public final class Fields {
  private final Value mapping;
  private final Map<String, Value> values;

  private Fields(Value mapping, Map<String, Value> values) {
    this.mapping = mapping;
    this.values = values;
  }

  static Fields of(String file, Value mapping, MappingNode node, List<String> keys) {
    Map<String, Value> values = new LinkedHashMap<>();
    for (NodeTuple tuple : node.getValue()) {
      Value key = new Value(file, tuple.getKeyNode());
      String name = tuple.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
      if (!keys.contains(name)) {
        throw key.wrong(
            name.isEmpty()
                ? "expected a key (available: %s), found %s"
                    .formatted(String.join(", ", keys), key.words())
                : Nearest.unknown("key", name, keys));
      }
      if (values.put(name, new Value(file, tuple.getValueNode())) != null) {
        throw key.wrong("'" + name + "' is given twice");
      }
    }
    return new Fields(mapping, values);
  }

  /** Returns the value of an optional key. */
  public Optional<Value> optional(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /** Returns the value of a required key. */
  public Value required(String key) {
    return optional(key).orElseThrow(() -> mapping.wrong("'" + key + "' is missing here"));
  }

  /** Returns an error at the position of the mapping. */
  public FileException wrong(String message) {
    return mapping.wrong(message);
  }
}
