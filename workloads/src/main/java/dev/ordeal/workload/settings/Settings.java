package dev.ordeal.workload.settings;

import dev.ordeal.report.secret.Secrets;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings that a workload or target declares, with their values. Immutable.
 *
 * <pre>{@code
 * record EtcdTarget(Settings settings) implements Target {
 *   private static final Setting<String> READS =
 *       new Setting<>("reads", ValueType.oneOf("linearizable", "serializable"), "linearizable", "…");
 *
 *   public EtcdTarget() {
 *     this(Settings.of(READS));
 *   }
 *
 *   public EtcdTarget with(Settings chosen) {
 *     return new EtcdTarget(chosen);
 *   }
 *   …
 * }
 * }</pre>
 */
public final class Settings {
  /** No settings. */
  public static final Settings NONE = of();

  private final Map<Setting<?>, Object> values;
  private final Set<Setting<?>> given;

  private Settings(Map<Setting<?>, Object> values, Set<Setting<?>> given) {
    this.values = Collections.unmodifiableMap(values);
    this.given = given;
  }

  /** Declares settings, each with its default value. */
  public static Settings of(Setting<?>... declared) {
    Map<Setting<?>, Object> values = new LinkedHashMap<>();
    for (Setting<?> setting : declared) {
      values.put(setting, setting.standard());
    }
    return new Settings(values, Set.of());
  }

  /** Returns the declared settings, in order. */
  public List<Setting<?>> declared() {
    return List.copyOf(values.keySet());
  }

  /** Returns the declared setting of that name. */
  public Optional<Setting<?>> find(String name) {
    for (Setting<?> setting : values.keySet()) {
      if (setting.name().equals(name)) {
        return Optional.of(setting);
      }
    }
    return Optional.empty();
  }

  /** Returns the value of a declared setting. */
  @SuppressWarnings("unchecked") // Values are only stored after their setting's type checked them.
  public <T> T get(Setting<T> setting) {
    return (T) values.get(declaredOrThrow(setting));
  }

  private Setting<?> declaredOrThrow(Setting<?> setting) {
    if (!values.containsKey(setting)) {
      throw new IllegalArgumentException("the setting '" + setting.name() + "' is not declared");
    }
    return setting;
  }

  /**
   * Refuses other settings for an owner whose class does not implement {@code with(Settings)}.
   *
   * @param owner what declares these settings, such as {@code target etcd}
   * @throws IllegalArgumentException if a value differs
   */
  public void requireUnchanged(Settings chosen, String owner) {
    if (!chosen.equals(this)) {
      throw new IllegalArgumentException(
          owner + " has settings but cannot change them: its class must implement with(Settings)");
    }
  }

  /**
   * Returns these settings with one value changed.
   *
   * @throws IllegalArgumentException if the value is invalid, with one line that says what is right
   */
  public <T> Settings with(Setting<T> setting, T value) {
    declaredOrThrow(setting);
    return changed(setting, () -> setting.type().check(value));
  }

  /**
   * Returns these settings with a value changed that was written on a command line.
   *
   * @throws IllegalArgumentException if the name is unknown or the value invalid, in one line
   */
  public Settings parse(String name, String text) {
    Setting<?> setting = named(name);
    return changed(
        setting, () -> setting.type().parse(text.contains(Secrets.MASK) ? unmasked(name) : text));
  }

  /** Returns the value of a setting that was stored without its secret. */
  private static String unmasked(String name) {
    String variable = "ORDEAL_SET_" + name.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
    String value = System.getenv(variable);
    if (value == null) {
      throw new IllegalArgumentException(
          "its secret was not stored; give the whole value in the environment variable "
              + variable);
    }
    return value;
  }

  /**
   * Returns these settings with those values changed that are given as JSON values.
   *
   * @throws IllegalArgumentException if a name is unknown or a value invalid, in one line
   */
  public Settings with(Map<String, Object> json) {
    Settings changed = this;
    for (Map.Entry<String, Object> each : json.entrySet()) {
      Setting<?> setting = named(each.getKey());
      changed =
          each.getValue() instanceof String text && text.contains(Secrets.MASK)
              ? changed.parse(each.getKey(), text)
              : changed.changed(setting, () -> setting.type().read(each.getValue()));
    }
    return changed;
  }

  private interface Reader {
    Object read();
  }

  private Settings changed(Setting<?> setting, Reader value) {
    Map<Setting<?>, Object> changed = new LinkedHashMap<>(values);
    try {
      changed.put(setting, value.read());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(setting.name() + ": " + e.getMessage(), e);
    }
    Set<Setting<?>> allGiven = new HashSet<>(given);
    allGiven.add(setting);
    return new Settings(changed, allGiven);
  }

  /** Returns whether a setting was given a value, even if that is its default. */
  public boolean isGiven(Setting<?> setting) {
    return given.contains(setting);
  }

  private Setting<?> named(String name) {
    return find(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                values.isEmpty()
                    ? "unknown setting '" + name + "' (there are no settings)"
                    : Nearest.unknown(
                        "setting", name, declared().stream().map(Setting::name).toList())));
  }

  /** Returns all values as JSON values, by name. */
  public Map<String, Object> toJson() {
    Map<String, Object> json = new LinkedHashMap<>();
    values.forEach((setting, value) -> json.put(setting.name(), json(setting, value)));
    return json;
  }

  /** Returns the values that were given, even if at their defaults, as JSON values by name. */
  public Map<String, Object> given() {
    Map<String, Object> json = new LinkedHashMap<>();
    values.forEach((setting, value) -> {
      if (isGiven(setting)) {
        json.put(setting.name(), json(setting, value));
      }
    });
    return json;
  }

  /** Returns the values that differ from their defaults as JSON values, by name. */
  public Map<String, Object> changes() {
    Map<String, Object> json = new LinkedHashMap<>();
    values.forEach((setting, value) -> {
      if (!value.equals(setting.standard())) {
        json.put(setting.name(), json(setting, value));
      }
    });
    return json;
  }

  @SuppressWarnings("unchecked") // As in get.
  private static <T> Object json(Setting<T> setting, Object value) {
    return setting.type().json().apply((T) value);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Settings settings && toJson().equals(settings.toJson());
  }

  @Override
  public int hashCode() {
    return toJson().hashCode();
  }

  @Override
  public String toString() {
    return toJson().toString();
  }
}
