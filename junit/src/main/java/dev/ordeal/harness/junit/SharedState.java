package dev.ordeal.harness.junit;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * What a test shares with other tests under plain JUnit, and has for itself in each simulated run.
 *
 * @param classes the test's class and those around it
 */
record SharedState(List<Class<?>> classes, Method body) {
  /** The types of constants. */
  private static final Pattern STATELESS =
      Pattern.compile(
          "java\\.(lang\\.(String|Integer|Long|Double|Boolean|Class)|(time|math)\\..*)|.*\\.(Logger|Log|Pattern|UUID|URI|Charset|DockerImageName)|.*\\$Companion|dev\\.ordeal\\.(harness\\.target|targetapi)\\..*");

  /** Returns why the test cannot be simulated: it is one step of several. */
  Optional<String> refusal() {
    return shared()
        .filter(any -> isOrdered())
        .map(what ->
            "%s cannot be simulated: the tests of its class run in an order and share %s, but a simulation runs each alone. Call the steps from one @SimulationTest, or remove the order if they do not depend on each other."
                .formatted(body.getName(), what));
  }

  Optional<String> warning() {
    return shared()
        .or(() -> Optional.of("static state").filter(any -> isOrdered()))
        .map(what ->
            "Under plain JUnit this test shares %s with other tests. Here it runs alone, and sees nothing that they leave behind."
                .formatted(what));
  }

  private boolean isOrdered() {
    return hasOtherTests()
        && (AnnotationSupport.isAnnotated(body, Order.class)
            || classes.stream()
                .anyMatch(type ->
                    AnnotationSupport.findAnnotation(type, TestMethodOrder.class)
                            .filter(order -> order.value() != MethodOrderer.Random.class)
                            .isPresent()
                        || AnnotationSupport.findAnnotation(type, TestClassOrder.class)
                            .filter(order -> order.value() != ClassOrderer.Random.class)
                            .isPresent()));
  }

  private boolean hasOtherTests() {
    return JunitFeatures.isTemplate(body)
        || classes.stream().flatMap(SharedState::tests).anyMatch(each -> !each.equals(body));
  }

  private static Stream<Method> tests(Class<?> type) {
    return Stream.concat(
        JunitFeatures.methods(type, Testable.class),
        Stream.of(type.getDeclaredClasses())
            .filter(each -> AnnotationSupport.isAnnotated(each, Nested.class))
            .flatMap(SharedState::tests));
  }

  private Optional<String> shared() {
    boolean hasOthers = hasOtherTests();
    List<String> fields =
        classes.stream()
            .flatMap(type ->
                ReflectionSupport.findFields(
                    type, field -> outlivesTest(field, type), HierarchyTraversalMode.TOP_DOWN)
                    .stream())
            // Other subclasses share an inherited field.
            .filter(field -> hasOthers || !classes.contains(field.getDeclaringClass()))
            .map(Field::getName)
            .distinct()
            .toList();
    if (!fields.isEmpty()) {
      return Optional.of(
          (fields.size() == 1 ? "the field " : "the fields ") + String.join(", ", fields));
    }
    return hasOthers && classes.stream().anyMatch(JunitFeatures::hasFixture)
        ? Optional.of("any singleton container or Spring context")
        : Optional.empty();
  }

  private static boolean outlivesTest(Field field, Class<?> owner) {
    Class<?> type = field.getType();
    boolean isConstant =
        Modifier.isFinal(field.getModifiers())
            && (type.isPrimitive() || type.isEnum() || STATELESS.matcher(type.getName()).matches());
    return !isConstant
        && (Modifier.isStatic(field.getModifiers()) || JunitFeatures.hasOneInstance(owner));
  }
}
