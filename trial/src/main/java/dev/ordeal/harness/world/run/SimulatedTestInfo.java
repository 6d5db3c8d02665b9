package dev.ordeal.harness.world.run;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * JUnit's {@code TestInfo} for set-up and tear-down. It works by reflection, since the test has its
 * own copy of JUnit.
 */
record SimulatedTestInfo(Class<?> type, Method body) implements InvocationHandler {
  private static final String JUNIT = "org.junit.jupiter.api.";

  /** Returns the argument for a parameter, if that is a {@code TestInfo}. */
  Optional<Object> argument(Class<?> parameter) {
    return parameter.getName().equals(JUNIT + "TestInfo")
        ? Optional.of(
            Proxy.newProxyInstance(parameter.getClassLoader(), new Class<?>[] {parameter}, this))
        : Optional.empty();
  }

  @Override
  public Object invoke(Object proxy, Method asked, Object[] arguments)
      throws ReflectiveOperationException {
    return switch (asked.getName()) {
      case "getTestClass" -> Optional.of(type);
      case "getTestMethod" -> Optional.of(body);
      case "getDisplayName" ->
          values(body, "DisplayName").stream().findFirst().orElse(body.getName() + "(World)");
      case "getTags" -> tags();
      default -> asked.invoke(this, arguments);
    };
  }

  private Set<String> tags() throws ReflectiveOperationException {
    Set<String> tags = values(body, "Tag");
    for (Class<?> each = type; each != null; each = each.getEnclosingClass()) {
      tags.addAll(values(each, "Tag"));
    }
    return tags;
  }

  private Set<String> values(AnnotatedElement element, String name)
      throws ReflectiveOperationException {
    Class<? extends Annotation> kind =
        type.getClassLoader().loadClass(JUNIT + name).asSubclass(Annotation.class);
    Set<String> values = new LinkedHashSet<>();
    for (Annotation each : element.getAnnotationsByType(kind)) {
      values.add((String) kind.getMethod("value").invoke(each));
    }
    return values;
  }
}
