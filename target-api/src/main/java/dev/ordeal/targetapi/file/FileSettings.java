package dev.ordeal.targetapi.file;

import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The section {@code settings} of a target file, with the values that were chosen.
 *
 * @param place that section, or else the whole file
 */
record FileSettings(Value place, Settings values) {
  private static final Pattern USE = Pattern.compile("\\$\\$\\{|\\$\\{([a-z][a-z0-9-]*+)}");

  /** A night's file writes a version such as 2.1 as a number. */
  private static final ValueType<String> TEXT =
      new ValueType<>(
          "TEXT", "a text", text -> text, String::valueOf, text -> text, text -> text, _ -> true);

  /** Reads the settings of a file, and changes those that are chosen. */
  static FileSettings read(Value file, Map<String, Object> chosen) {
    Optional<Value> section =
        Optional.of(file).filter(Value::isMapping).map(all -> all.entries().get("settings"));
    Setting<?>[] declared =
        section.map(Value::entries).orElse(Map.of()).entrySet().stream()
            .map(each -> setting(Template.ownName(each.getKey(), each.getValue()), each.getValue()))
            .toArray(Setting<?>[]::new);
    return new FileSettings(section.orElse(file), Settings.of(declared).with(chosen));
  }

  private static Setting<?> setting(String name, Value standard) {
    String description = "A setting of the target file";
    if (standard.plain() == null) {
      throw standard.wrong(
          "expected the default of '%s': a text, a number, true or false".formatted(name));
    } else if (standard.plain() instanceof Boolean flag) {
      return new Setting<>(name, ValueType.flag(), flag, description);
    }
    return standard.isWhole() && standard.scalar().matches("-?[1-9]\\d{0,17}|0")
        ? new Setting<>(name, ValueType.seed(), Long.valueOf(standard.scalar()), description)
        : new Setting<>(name, TEXT, standard.scalar(), description);
  }

  /** Returns the scalar below these keys with the values in it. A setting alone keeps its type. */
  Object filled(String keys, Value text) {
    Map<String, Object> all = values.toJson();
    Matcher uses = USE.matcher(text.scalar());
    Object whole = uses.matches() ? all.get(uses.group(1)) : null;
    if (whole instanceof Long || whole instanceof Boolean) {
      return whole;
    }
    String filled =
        uses.replaceAll(use ->
            Matcher.quoteReplacement(
                all.containsKey(use.group(1))
                    ? Variables.escaped(keys, all.get(use.group(1)).toString())
                    : use.group()));
    Secrets.learn(keys.substring(keys.lastIndexOf('/') + 1), filled);
    return filled;
  }

  /** Refuses a name that the file also uses for something else. */
  void refuseAny(Stream<String> taken) {
    taken
        .filter(name -> values.find(name).isPresent())
        .findFirst()
        .ifPresent(name -> {
          throw place
              .entries()
              .get(name)
              .wrong("'%s' names something else in this target already".formatted(name));
        });
  }

  /** Returns them together with the settings of a built-in client. */
  Settings beside(Settings ofClients) {
    return Settings.of(
            Stream.concat(values.declared().stream(), ofClients.declared().stream())
                .toArray(Setting<?>[]::new))
        .with(values.given())
        .with(ofClients.given());
  }

  /** Returns those of the chosen values that one owner declares. */
  static Map<String, Object> given(Settings chosen, Settings owner) {
    Map<String, Object> given = new LinkedHashMap<>(chosen.given());
    given.keySet().removeIf(name -> owner.find(name).isEmpty());
    return given;
  }
}
