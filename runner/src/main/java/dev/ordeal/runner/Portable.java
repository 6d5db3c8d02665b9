package dev.ordeal.runner;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.environments.simulated.jvm.FreshTarget;
import dev.ordeal.workload.Workload;
import dev.ordeal.workload.WorkloadPlan;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * Tells another JVM with the same class path how to make a target or a workload that nobody has
 * registered: by a constructor without parameters, as a record, or from the body of a lambda.
 *
 * @param method the body of a lambda in that class, or a static method; empty if the class itself
 *     is meant
 * @param values the components of a record, or what a lambda has captured, as JSON
 */
record Portable(String type, String method, List<String> values) {

  /**
   * Describes an object.
   *
   * @throws IllegalArgumentException with one line, if it is a lambda that cannot be found again
   */
  static Portable of(Object object) {
    Class<?> type = object.getClass();
    if (type.isHidden() && object instanceof WorkloadPlan lambda) {
      return ofLambda(lambda);
    }
    List<Object> values = new ArrayList<>();
    try {
      if (FreshTarget.isCopied(type)) {
        for (RecordComponent component : type.getRecordComponents()) {
          values.add(open(component.getAccessor()).invoke(object));
        }
      }
      return new Portable(type.getName(), "", json(values));
    } catch (ReflectiveOperationException | JacksonException e) {
      // It may be registered; if not, the other JVM says what it needs.
      return new Portable(type.getName(), "", List.of());
    }
  }

  /**
   * A lambda does not reveal its method, so this looks for the only one whose workload has the same
   * name.
   */
  private static Portable ofLambda(WorkloadPlan lambda) {
    Class<?> host = lambda.getClass().getNestHost();
    String name = lambda.name();
    List<Portable> found = new ArrayList<>();
    try {
      List<Object> captured = new ArrayList<>();
      Field[] fields = lambda.getClass().getDeclaredFields();
      for (Field field : Stream.of(fields).sorted(Comparator.comparing(Field::getName)).toList()) {
        captured.add(open(field).get(lambda));
      }
      List<String> values = json(captured);
      for (Class<?> member : host.getNestMembers()) {
        for (LambdaBodies.Body body : LambdaBodies.of(member)) {
          if (body.descriptor().endsWith("J)" + Workload.class.descriptorString())) {
            Portable candidate = new Portable(body.type(), body.method(), values);
            if (!found.contains(candidate) && candidate.makes(name)) {
              found.add(candidate);
            }
          }
        }
      }
    } catch (ReflectiveOperationException | IOException e) {
      found.clear();
    }
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          ("the simulation runs in another JVM, so the workload '%s' must be the only lambda of that"
                  + " name in %s and capture only numbers and texts; or make it a class or a record")
              .formatted(name, host.getSimpleName()));
    }
    return found.get(0);
  }

  private static boolean isBody(Method method, int captured) {
    return Modifier.isStatic(method.getModifiers())
        && method.getReturnType() == Workload.class
        && method.getParameterCount() == captured + 1
        && method.getParameterTypes()[captured] == long.class;
  }

  private boolean makes(String workload) {
    try {
      return make(WorkloadPlan.class).name().equals(workload);
    } catch (IllegalArgumentException | IllegalStateException anotherLambda) {
      return false;
    }
  }

  private static List<String> json(List<Object> values) {
    List<String> texts = new ArrayList<>();
    for (Object value : values) {
      texts.add(JSON.writeValueAsString(value));
    }
    return texts;
  }

  /** Returns whether an object has the class that this one describes. */
  boolean isOf(Object object) {
    return method.isEmpty()
        ? object.getClass().getName().equals(type)
        : object.getClass().isHidden();
  }

  /**
   * Makes the object.
   *
   * @throws IllegalArgumentException with one line that says what its class needs
   */
  <T> T make(Class<T> kind) {
    try {
      Class<?> found = Class.forName(type, true, Thread.currentThread().getContextClassLoader());
      if (!method.isEmpty()) {
        return kind.cast(lambda(found));
      }
      RecordComponent[] components =
          values.isEmpty() ? new RecordComponent[0] : found.getRecordComponents();
      Constructor<?> constructor =
          found.getDeclaredConstructor(
              Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
      Type[] types =
          Stream.of(components).map(RecordComponent::getGenericType).toArray(Type[]::new);
      return kind.cast(open(constructor).newInstance(arguments(types).toArray()));
    } catch (ReflectiveOperationException | JacksonException e) {
      throw new IllegalArgumentException(
          "the simulation runs in another JVM, so "
              + type
              + " needs a constructor without parameters, or must be a record of numbers and texts",
          e);
    }
  }

  private WorkloadPlan lambda(Class<?> host) throws NoSuchMethodException {
    Method body =
        Stream.of(host.getDeclaredMethods())
            .filter(each -> each.getName().equals(method) && isBody(each, values.size()))
            .findFirst()
            .orElseThrow(() -> new NoSuchMethodException(method));
    List<Object> captured = arguments(body.getGenericParameterTypes());
    return seed -> {
      try {
        return (Workload)
            open(body).invoke(null, Stream.concat(captured.stream(), Stream.of(seed)).toArray());
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("the workload failed: " + e.getCause(), e);
      }
    };
  }

  private List<Object> arguments(Type[] types) {
    List<Object> arguments = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      arguments.add(JSON.readValue(values.get(i), JSON.constructType(types[i])));
    }
    return arguments;
  }

  private static <T extends AccessibleObject> T open(T member) {
    member.setAccessible(true);
    return member;
  }
}
