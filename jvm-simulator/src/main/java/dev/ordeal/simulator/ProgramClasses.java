package dev.ordeal.simulator;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Loads the classes of one process. The agent rewrites all that come from here or from class
 * loaders below it.
 */
public final class ProgramClasses extends URLClassLoader {
  private final ClassFiles files;
  private final ClassLoader outside;
  private final Predicate<String> shared;

  private final int hash;

  /**
   * Loads a program's classes, which see the JDK and themselves.
   *
   * @param start tells apart the processes of a host
   */
  ProgramClasses(String host, int start, List<Path> classPath) {
    this(host, start, classPath, null, className -> false);
  }

  /**
   * Loads classes that work together with some from outside of the simulation.
   *
   * @param outside loads the shared classes
   * @param shared whether a class, by its name, is shared; all others are loaded anew
   */
  public ProgramClasses(
      String name, List<Path> classPath, ClassLoader outside, Predicate<String> shared) {
    this(name, 0, classPath, outside, shared);
  }

  private ProgramClasses(
      String name, int start, List<Path> classPath, ClassLoader outside, Predicate<String> shared) {
    super(name, new URL[0], ClassLoader.getPlatformClassLoader());
    this.files = ClassFiles.of(classPath);
    this.outside = outside;
    this.shared = shared;
    this.hash = 31 * name.hashCode() + start;
  }

  /** Finds a class without the detours of {@link URLClassLoader}, since programs load thousands. */
  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    ClassFiles.ClassFile file = files.find(name);
    if (file == null) {
      throw new ClassNotFoundException(name);
    }
    int dot = name.lastIndexOf('.');
    synchronized (files) {
      if (dot > 0 && getDefinedPackage(name.substring(0, dot)) == null) {
        define(name.substring(0, dot), file);
      }
    }
    CodeSource source = new CodeSource(file.place(), (Certificate[]) null);
    return defineClass(name, file.bytes(), 0, file.bytes().length, source);
  }

  private void define(String packageName, ClassFiles.ClassFile file) {
    if (file.manifest() == null) {
      definePackage(packageName, null, null, null, null, null, null, null);
    } else {
      definePackage(packageName, file.manifest(), file.place());
    }
  }

  @Override
  public URL findResource(String name) {
    List<URL> found = files.resources(name);
    return found.isEmpty() ? null : found.get(0);
  }

  @Override
  public Enumeration<URL> findResources(String name) {
    return Collections.enumeration(files.resources(name));
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith("org.objectweb.asm.")) {
      // The parent would find the agent's version.
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    }
    return shared.test(name) ? outside.loadClass(name) : super.loadClass(name, resolve);
  }

  /**
   * Returns a number that differs between processes, but not between runs. The hash codes of its
   * classes depend on it, since the JDK keeps the classes of all processes in the same tables.
   */
  @Override
  public int hashCode() {
    return hash;
  }

  static {
    registerAsParallelCapable();
  }
}
