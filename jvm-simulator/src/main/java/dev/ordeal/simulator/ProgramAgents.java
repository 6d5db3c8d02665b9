package dev.ordeal.simulator;

import dev.ordeal.simulator.kept.Keeping;
import dev.ordeal.simulator.kept.KeptClasses;
import dev.ordeal.simulator.process.Agents;
import dev.ordeal.simulator.process.SimulatedProcess;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The {@link Instrumentation} given to a program's Java agents. It allows only what affects their
 * own process.
 */
final class ProgramAgents implements Instrumentation {
  private final Instrumentation real = Agents.ofJvm();
  private final SimulatedProcess process;
  private final ProgramClasses classes;
  private final Consumer<String> notes;

  ProgramAgents(SimulatedProcess process, ProgramClasses classes, Consumer<String> notes) {
    this.process = process;
    this.classes = classes;
    this.notes = notes;
  }

  private void changesClasses() {
    KeptClasses kept = Keeping.of(classes);
    if (kept != null) {
      Keeping.giveUp(kept, "a Java agent changes the program's classes");
    }
  }

  private void refuse(String what) {
    notes.accept("a Java agent " + what + ", which has no effect in the simulation");
  }

  private boolean isOwn(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    while (loader != null && loader != classes) {
      loader = loader.getParent();
    }
    return loader != null;
  }

  @Override
  public void addTransformer(ClassFileTransformer transformer, boolean canRetransform) {
    changesClasses();
    notes.accept("a Java agent transforms the program's classes, but not those of the JDK");
    process.agents().add(transformer);
  }

  @Override
  public void addTransformer(ClassFileTransformer transformer) {
    addTransformer(transformer, false);
  }

  @Override
  public boolean removeTransformer(ClassFileTransformer transformer) {
    return process.agents().remove(transformer);
  }

  @Override
  public boolean isRetransformClassesSupported() {
    return true;
  }

  @Override
  public void retransformClasses(Class<?>... types) {
    refuse("transforms classes that are loaded already");
  }

  @Override
  public boolean isRedefineClassesSupported() {
    return true;
  }

  @Override
  public void redefineClasses(ClassDefinition... definitions)
      throws ClassNotFoundException, UnmodifiableClassException {
    changesClasses();
    for (ClassDefinition definition : definitions) {
      if (isOwn(definition.getDefinitionClass())) {
        real.redefineClasses(definition);
      } else {
        refuse("redefines a class of the JDK");
      }
    }
  }

  @Override
  public boolean isModifiableClass(Class<?> type) {
    return isOwn(type) && real.isModifiableClass(type);
  }

  @Override
  public Class<?>[] getAllLoadedClasses() {
    return own(real.getAllLoadedClasses());
  }

  @Override
  public Class<?>[] getInitiatedClasses(ClassLoader loader) {
    return own(real.getInitiatedClasses(loader));
  }

  /**
   * Keeps only the program's own classes, since the set of loaded JDK classes depends on what ran
   * before.
   */
  private Class<?>[] own(Class<?>[] all) {
    changesClasses();
    return Stream.of(all)
        .filter(type -> isOwn(type) && !type.isHidden())
        .sorted(Comparator.comparing(Class::getName))
        .toArray(Class<?>[]::new);
  }

  @Override
  public long getObjectSize(Object object) {
    return real.getObjectSize(object);
  }

  @Override
  public void appendToBootstrapClassLoaderSearch(JarFile jar) {
    notes.accept("a Java agent's jar for the boot class path is on the class path in its place");
    appendToSystemClassLoaderSearch(jar);
  }

  @Override
  public void appendToSystemClassLoaderSearch(JarFile jar) {
    changesClasses();
    classes.append(Path.of(jar.getName()).toAbsolutePath());
  }

  @Override
  public boolean isNativeMethodPrefixSupported() {
    return false;
  }

  @Override
  public void setNativeMethodPrefix(ClassFileTransformer transformer, String prefix) {
    throw new UnsupportedOperationException("not possible in the simulation: native prefixes");
  }

  @Override
  public void redefineModule(
      Module module,
      Set<Module> reads,
      Map<String, Set<Module>> exports,
      Map<String, Set<Module>> opens,
      Set<Class<?>> uses,
      Map<Class<?>, List<Class<?>>> provides) {
    real.redefineModule(module, reads, exports, opens, uses, provides);
  }

  @Override
  public boolean isModifiableModule(Module module) {
    return real.isModifiableModule(module);
  }
}
