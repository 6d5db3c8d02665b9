package dev.ordeal.simulator.process;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.IllegalClassFormatException;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandle;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The transformers that the Java agents of a process have added. They run before the JVM sees a
 * class: if they ran inside the JVM's own transformer call, the classes that they load would not be
 * simulated.
 */
@SuppressWarnings("ReferenceEquality")
public final class Agents {
  private static volatile Instrumentation ofJvm;

  private final List<ClassFileTransformer> transformers = new CopyOnWriteArrayList<>();

  /**
   * The threads that are inside a transformer. As in the JVM, classes that they load meanwhile are
   * not transformed.
   */
  private final Set<Thread> transforming = new HashSet<>();

  /** Looked up on first use, since few programs have agents. */
  private static final class Defining {
    private static final MethodHandle DEFINE =
        JdkInternals.method(
            ClassLoader.class,
            "defineClass",
            String.class,
            byte[].class,
            int.class,
            int.class,
            ProtectionDomain.class);
  }

  /** The file that is being defined for the second time, now transformed. */
  private byte[] transformed;

  Agents() {}

  /** Called by the simulator's own agent. */
  public static void prepare(Instrumentation instrumentation) {
    ofJvm = instrumentation;
  }

  /** Returns the real instrumentation, which affects the whole JVM. */
  public static Instrumentation ofJvm() {
    return ofJvm;
  }

  /** Adds a transformer. */
  public void add(ClassFileTransformer transformer) {
    transformers.add(transformer);
  }

  /** Removes a transformer; returns whether it was there. */
  public boolean remove(ClassFileTransformer transformer) {
    return transformers.remove(transformer);
  }

  /** Defines a class if a transformer changes it; returns null otherwise. */
  public Class<?> define(
      ClassLoader loader, String name, byte[] data, int from, int length, ProtectionDomain domain) {
    if (transformers.isEmpty()
        || data == transformed
        || !transforming.add(Thread.currentThread())) {
      return null;
    }
    byte[] original = Arrays.copyOfRange(data, from, from + length);
    byte[] file = original;
    try {
      for (ClassFileTransformer each : transformers) {
        file = transform(each, loader, name, domain, file);
      }
    } finally {
      transforming.remove(Thread.currentThread());
    }
    if (file == original) {
      return null;
    }
    transformed = file;
    return (Class<?>)
        JdkInternals.call(Defining.DEFINE, loader, name, file, 0, file.length, domain);
  }

  private static byte[] transform(
      ClassFileTransformer transformer,
      ClassLoader loader,
      String name,
      ProtectionDomain domain,
      byte[] file) {
    String inFiles = name == null ? null : name.replace('.', '/');
    try {
      byte[] changed =
          transformer.transform(loader.getUnnamedModule(), loader, inFiles, null, domain, file);
      return changed == null ? file : changed;
    } catch (IllegalClassFormatException | RuntimeException | LinkageError e) {
      // The JVM ignores it too.
      return file;
    }
  }
}
