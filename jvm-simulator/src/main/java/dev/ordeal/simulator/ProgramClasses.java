package dev.ordeal.simulator;

import dev.ordeal.simulator.kept.Keeping;
import dev.ordeal.simulator.kept.KeptClasses;
import dev.ordeal.simulator.race.Switcher;
import dev.ordeal.simulator.race.WatchedClasses;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Loads the classes of one process. The agent rewrites all that come from here or from class
 * loaders below it.
 */
@SuppressWarnings("EqualsHashCode")
public final class ProgramClasses extends URLClassLoader {
  private static final String ASM = "org.objectweb.asm.";

  private final ClassLoader outside;
  private final Predicate<String> shared;

  private final Object packages = new Object();
  private final WatchedClasses watched;
  private ClassFiles files;
  private int hash;

  private record Rewritten(Source source, WatchedClasses watched) {}

  /** Where classes come from; {@code outside} is null if none are shared. */
  private record Source(ClassFiles files, ClassLoader outside, Predicate<String> shared) {
    ProgramClasses loader(String name, String program) {
      Supplier<ClassLoader> fresh = () -> new ProgramClasses(name, files, outside, shared);
      WatchedClasses watched = watched(name, files);
      // Trials that watch no library keep classes of their own, which are faster.
      String slot = watched.libraries() ? program + " with places" : program;
      return (ProgramClasses)
          Keeping.loader(slot, new Rewritten(this, watched), fresh, type -> ownFile(type));
    }

    private Optional<byte[]> ownFile(String nameInFiles) {
      String name = nameInFiles.replace('/', '.');
      boolean isAsm = name.startsWith(ASM);
      return Optional.ofNullable(!isAsm && shared.test(name) ? null : files.find(name))
          .filter(file -> isAsm || !isOfJvm(name))
          .map(ClassFiles.ClassFile::bytes);
    }

    private static boolean isOfJvm(String name) {
      try {
        ClassLoader.getPlatformClassLoader().loadClass(name);
        return true;
      } catch (ClassNotFoundException e) {
        return false;
      }
    }
  }

  /**
   * Loads classes that work together with some from outside of the simulation.
   *
   * @param outside loads the shared classes
   * @param shared whether a class, by its name, is shared; all others are loaded anew
   */
  public ProgramClasses(
      String name, List<Path> classPath, ClassLoader outside, Predicate<String> shared) {
    this(name, ClassFiles.of(classPath), outside, shared);
  }

  private ProgramClasses(
      String name, ClassFiles files, ClassLoader outside, Predicate<String> shared) {
    super(name, new URL[0], ClassLoader.getPlatformClassLoader());
    this.files = files;
    this.watched = watched(name, files);
    this.outside = outside;
    this.shared = shared;
    this.hash = 31 * name.hashCode();
  }

  /** Returns the loader for a program, which sees the JDK and itself; see {@link #begin}. */
  static ProgramClasses of(String host, List<Path> classPath) {
    return of(host, host, ClassFiles.of(classPath));
  }

  /** Returns the loader for one of a host's programs. Each program keeps its own classes. */
  static ProgramClasses of(String host, String program, ClassFiles files) {
    // A lambda that captures nothing is the same object each time.
    return new Source(files, null, className -> false).loader(host, program);
  }

  /**
   * Returns a loader like the constructor. While a search keeps classes, it is the one of the last
   * call with equal arguments, and its classes are uninitialised again.
   */
  public static ProgramClasses of(
      String name, List<Path> classPath, ClassLoader outside, Predicate<String> shared) {
    ProgramClasses classes =
        new Source(ClassFiles.of(classPath), outside, shared).loader(name, name);
    classes.begin(0);
    return classes;
  }

  /**
   * Gives the classes to a process. No thread of an earlier one may run any more.
   *
   * @param start tells apart the processes of a host
   */
  void begin(int start) {
    hash = 31 * getName().hashCode() + start;
    KeptClasses kept = Keeping.of(this);
    if (kept != null) {
      kept.reset();
    }
  }

  private static WatchedClasses watched(String host, ClassFiles files) {
    return Switcher.scope().of(host, type -> files.find(type) != null);
  }

  DeferredInitialisers initialisers() {
    return files.initialisers();
  }

  /** Adds a jar at the end of the class path. */
  void append(Path jar) {
    files = files.with(jar);
  }

  /** Finds a class without the detours of {@link URLClassLoader}, since programs load thousands. */
  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    ClassFiles.ClassFile file = files.find(name);
    if (file == null) {
      throw new ClassNotFoundException(name);
    }
    int dot = name.lastIndexOf('.');
    synchronized (packages) {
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

  /** Returns the class path, which libraries search for annotations. */
  @Override
  public URL[] getURLs() {
    return files.urls();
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
    if (name.startsWith(ASM)) {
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
    WatchedClasses.findWith(
        loader -> loader instanceof ProgramClasses classes ? classes.watched : WatchedClasses.NONE);
  }
}
