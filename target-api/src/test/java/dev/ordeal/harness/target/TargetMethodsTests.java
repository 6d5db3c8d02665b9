package dev.ordeal.harness.target;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TargetMethodsTests {
  /** Do not add to this list. */
  private static final String METHODS =
      """
      changeMembers(ClientView,long,List) changesMembers() client(int,ClientView) description()
      examine(Path) executing(String,Client) findings() functions() groups(List) image()
      launch(NodeView) leaders(ClientView) members(ClientView) messageProgram() metricsPort()
      name() nodeNames(int) planted(String) plants() ports() programs() ready(ClientView)
      refusal(Fault) refusal(String) replicates() settings() simpler() simulated() startLimit()
      storesAnyValue() upgraded() version() version(ClientView) with(Map) with(Settings) worlds()
      """;

  @Test
  void target_gets_no_more_methods() {
    List<String> known = List.of(METHODS.split("\\s+"));

    List<String> added =
        Stream.of(Target.class.getMethods())
            .filter(method -> !method.isAnnotationPresent(Deprecated.class))
            .filter(method -> !method.getDeclaringClass().isAnnotationPresent(Deprecated.class))
            .map(TargetMethodsTests::signature)
            .filter(signature -> !known.contains(signature))
            .toList();

    assertThat(added)
        .withFailMessage(
            "Target must not grow, but has the new methods %s. Put a new ability into a small"
                + " interface of its own, which only the targets that have it implement, and ask"
                + " for it with instanceof.",
            added)
        .isEmpty();
  }

  private static String signature(Method method) {
    return Stream.of(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(Collectors.joining(",", method.getName() + "(", ")"));
  }
}
