package dev.ordeal.harness.junit;

import dev.ordeal.harness.world.World;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Tells whether a test needs JUnit inside the simulation. Any other is called directly, which costs
 * less.
 */
final class JunitFeatures {
  private JunitFeatures() {}

  static boolean areUsedBy(String id, Class<?> type, Method body) {
    boolean isNestedElsewhere =
        withEnclosing(type).noneMatch(each -> id.contains("[class:" + each.getName() + "]"));
    return isNestedElsewhere
        || body.getParameterCount() != 1
        || takesMore(body)
        || isTemplate(body)
        || isExtended(body)
        || withEnclosing(type).anyMatch(JunitFeatures::areUsedIn);
  }

  private static Stream<Class<?>> withEnclosing(Class<?> type) {
    return Stream.iterate(type, Objects::nonNull, Class::getEnclosingClass);
  }

  /**
   * Returns whether JUnit would start servers when it sets a class up. Other classes may rely on
   * being set up outside the simulation too.
   */
  static boolean hasFixture(Class<?> type) {
    return extensions(type)
            .anyMatch(each -> each.getName().matches("org\\.(springframework|testcontainers)\\..*"))
        || Stream.concat(Stream.of(type.getDeclaredConstructors()), methods(type, BeforeAll.class))
            .anyMatch(each -> List.of(each.getParameterTypes()).contains(World.class))
        || usesContainers(type);
  }

  static boolean usesContainers(Class<?> type) {
    return withSuperclasses(type).anyMatch(ContainerUse::isIn);
  }

  private static Stream<Class<?>> withSuperclasses(Class<?> type) {
    return Stream.iterate(type, each -> each != null && each != Object.class, Class::getSuperclass);
  }

  /**
   * Returns the annotation that takes arguments from the test's class. It goes by name, since a
   * project may lack that jar.
   */
  static Optional<String> sourceInOwnClass(Method body) {
    return Stream.of(body.getAnnotations())
        .filter(each ->
            !each.toString().contains("#")
                || each.toString().contains(body.getDeclaringClass().getName() + "#"))
        .map(each -> each.annotationType().getSimpleName())
        .filter(name -> name.matches("(Method|Field)Sources?"))
        .findFirst();
  }

  /** Returns whether a source of arguments in this class may rely on its set-up, or cause it. */
  static boolean isSetUpBeforeArguments(Class<?> type) {
    return methods(type, BeforeAll.class).findAny().isPresent()
        || hasOneInstance(type)
        || withSuperclasses(type).anyMatch(ContainerUse::mayStartWhenLoaded);
  }

  static boolean hasOneInstance(Class<?> type) {
    return AnnotationSupport.findAnnotation(type, TestInstance.class)
        .filter(each -> each.value() == TestInstance.Lifecycle.PER_CLASS)
        .isPresent();
  }

  static Stream<Class<?>> extensions(AnnotatedElement element) {
    return AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class).stream()
        .flatMap(each -> Stream.of(each.value()));
  }

  /** Goes by name, since Quarkus loads a test with its own copy of Ordeal. */
  static boolean isSimulated(Method body) {
    return extensions(body)
        .anyMatch(each -> each.getName().equals(SimulationExtension.class.getName()));
  }

  static boolean isTemplate(Method body) {
    return AnnotationSupport.isAnnotated(body, TestTemplate.class);
  }

  private static boolean areUsedIn(Class<?> type) {
    Predicate<Field> isAnnotated = field -> field.getAnnotations().length > 0;
    return isExtended(type)
        || Stream.of(type.getDeclaredConstructors())
            .flatMap(each -> Stream.of(each.getParameterTypes()))
            .anyMatch(each -> !each.equals(type.getEnclosingClass()))
        || !ReflectionSupport.findFields(type, isAnnotated, HierarchyTraversalMode.TOP_DOWN)
            .isEmpty()
        || Stream.concat(methods(type, BeforeAll.class), methods(type, AfterAll.class))
            .findAny()
            .isPresent()
        || Stream.concat(methods(type, BeforeEach.class), methods(type, AfterEach.class))
            .anyMatch(JunitFeatures::takesMore);
  }

  static Stream<Method> methods(Class<?> type, Class<? extends Annotation> annotation) {
    return AnnotationSupport.findAnnotatedMethods(type, annotation, HierarchyTraversalMode.TOP_DOWN)
        .stream();
  }

  /** This and the next go by name, since {@link OwnLibraries} may have loaded Ordeal again. */
  private static boolean takesMore(Method method) {
    return Stream.of(method.getParameterTypes())
        .anyMatch(each -> !each.getName().equals(World.class.getName()));
  }

  private static boolean isExtended(AnnotatedElement element) {
    return extensions(element)
        .anyMatch(each -> !each.getName().equals(SimulationExtension.class.getName()));
  }
}
