package dev.ordeal.compatibility;

import static japicmp.model.JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT;
import static java.util.stream.Collectors.joining;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AbstractModifier;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Asks japicmp for the changes that break a compiled program or its source. */
final class Breaks {
  private final SortedSet<String> lines = new TreeSet<>();

  private Breaks() {}

  /**
   * Returns a line for each break, which begins with the name of its type.
   *
   * @param directory takes two jars
   * @throws japicmp.exception.JApiCmpException if a supertype from a library is not on the class
   *     path of this JVM
   */
  static SortedSet<String> between(Signatures before, Signatures after, Path directory)
      throws IOException {
    Path older = Files.write(directory.resolve("before.jar"), before.jar());
    Path newer = Files.write(directory.resolve("after.jar"), after.jar());
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.setOldClassPath(List.of(older.toString()));
    options.setNewClassPath(List.of(newer.toString()));
    Breaks breaks = new Breaks();
    for (JApiClass type :
        new JarArchiveComparator(options)
            .compare(
                new JApiCmpArchive(older.toFile(), "before"),
                new JApiCmpArchive(newer.toFile(), "after"))) {
      String name = type.getFullyQualifiedName().replace('.', '/');
      if (before.isVisible(name)) {
        breaks.addType(type);
        if (!isSealed(before, name) && isSealed(after, name)) {
          breaks.lines.add(type.getFullyQualifiedName() + ": CLASS_NOW_SEALED");
        }
      }
    }
    return breaks.lines;
  }

  /** japicmp does not look at this. */
  private static boolean isSealed(Signatures types, String name) {
    return types.find(name).filter(TypeSignature::isSealed).isPresent();
  }

  private void addType(JApiClass type) {
    String name = type.getFullyQualifiedName();
    add(name, type);
    if (type.getChangeStatus() != JApiChangeStatus.REMOVED) {
      add(name, type.getSuperclass());
      type.getInterfaces().forEach(each -> add(name + " is " + each.getFullyQualifiedName(), each));
      addMembers(type);
    }
  }

  private void addMembers(JApiClass type) {
    String name = type.getFullyQualifiedName();
    type.getFields().forEach(field -> add(name + "." + field.getName(), field));
    type.getConstructors().forEach(constructor -> addCall(name, constructor));
    boolean takesLambdas = type.getMethods().stream().filter(Breaks::wasAbstract).count() == 1;
    for (JApiMethod method : type.getMethods()) {
      if (!takesLambdas) {
        // An implementation that has the method keeps it.
        method
            .getCompatibilityChanges()
            .removeIf(each -> each.getType() == METHOD_ABSTRACT_NOW_DEFAULT);
      }
      String place = name + "." + method.getName();
      addCall(place, method);
      add(place + parameters(method), method.getReturnType());
    }
  }

  private static boolean wasAbstract(JApiMethod method) {
    return method
        .getAbstractModifier()
        .getOldModifier()
        .equals(Optional.of(AbstractModifier.ABSTRACT));
  }

  private void addCall(String name, JApiBehavior call) {
    add(name + parameters(call), call);
    call.getParameters().forEach(parameter -> add(name + parameters(call), parameter));
  }

  private static String parameters(JApiBehavior call) {
    return call.getParameters().stream()
        .map(JApiParameter::getType)
        .collect(joining(", ", "(", ")"));
  }

  private void add(String place, JApiCompatibility element) {
    element.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .forEach(change -> lines.add(place + ": " + change.getType()));
  }
}
