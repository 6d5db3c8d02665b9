package dev.ordeal.target.raft;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.JavaImage;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * A cluster of small servers that replicate a map with a Raft library from Maven Central, and
 * answer a {@link RaftClient}. Its settings must include a {@link #versionSetting}.
 */
public interface RaftTarget extends Target {

  /**
   * Returns the setting {@code version}.
   *
   * @param newest its default
   * @param form a regular expression for all versions
   */
  static Setting<String> versionSetting(String newest, String form) {
    ValueType<String> type =
        ValueType.of(
            "VERSION",
            text -> {
              if (!text.matches(form)) {
                throw new IllegalArgumentException(
                    "expected a version such as " + newest + ", found '" + text + "'");
              }
              return text;
            },
            same -> same);
    return new Setting<>("version", type, newest, "Version of the library, from Maven Central");
  }

  /** Returns the library in the version on trial, with {@code slf4j-simple} for its log. */
  ClassPath library();

  /** Returns the program of a node, which logs to its standard output. */
  default JavaProgram server(String mainClass, int heapMegabytes) {
    JavaProgram server =
        JavaProgram.of(classPath(), mainClass)
            .heap(heapMegabytes)
            .property("org.slf4j.simpleLogger.logFile", "System.out");
    Object apply = settings().changes().get(ApplySetting.NAME);
    return apply == null ? server : server.property(ApplyDelay.PROPERTY, apply.toString());
  }

  private ClassPath classPath() {
    return library().withClassesOf(getClass());
  }

  @Override
  default String version() {
    return (String) settings().toJson().get("version");
  }

  @Override
  default boolean storesAnyValue() {
    return true;
  }

  @Override
  default List<Port> ports() {
    return NamedNodes.ports();
  }

  @Override
  default Image image() {
    return JavaImage.of("ordeal/" + name() + ":" + version(), classPath());
  }

  @Override
  default CompletionStage<Boolean> ready(ClientView view) {
    return leaders(view).thenApply(leaders -> true);
  }

  @Override
  default CompletionStage<Map<String, String>> leaders(ClientView view) {
    return RaftClient.leaders(view, NamedNodes.CLIENT);
  }

  @Override
  default Client client(int process, ClientView view) {
    return new RaftClient(view, NamedNodes.CLIENT, "read");
  }
}
