package dev.ordeal.simulator.agent;

import dev.ordeal.simulator.ProgramClasses;
import dev.ordeal.simulator.Simulation;
import dev.ordeal.simulator.hook.ClassHooks;
import dev.ordeal.simulator.hook.LoaderHooks;
import dev.ordeal.simulator.kept.ClassShapes;
import dev.ordeal.simulator.kept.Keeping;
import dev.ordeal.simulator.kept.KeptClasses;
import dev.ordeal.simulator.process.Agents;
import dev.ordeal.simulator.process.JdkInitialisers;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.race.JdkObjects;
import dev.ordeal.simulator.race.WatchedClasses;
import dev.ordeal.simulator.thread.CurrentLoop;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Prepares a JVM for simulations; the JVM calls it before {@code main}. */
@SuppressWarnings("ReferenceEquality")
public final class Agent {
  private static final int EXIT_FAILED = 255;

  private Agent() {}

  /**
   * Called by the JVM; ends it if this JDK cannot simulate.
   *
   * @param arguments the agent's jar, which is deleted
   */
  public static void premain(String arguments, Instrumentation instrumentation) {
    try {
      openJdk(instrumentation);
      JdkRewriter jdk = new JdkRewriter();
      // The JDK will ask it in the middle of loading and linking.
      Class.forName(Keeping.class.getName());
      Class.forName(SimulatedProcess.class.getName());
      Agents.prepare(instrumentation);
      JdkInitialisers.prepare(jdk::copyOfInitialiser);
      // Preloads the classes that rewriting needs, since they cannot be loaded during a rewrite.
      ForJvm.initialiser(jdk.copyOfInitialiser(URL.class));
      Class.forName(CurrentLoop.class.getName());
      Transformer transformer = new Transformer(jdk);
      instrumentation.addTransformer(transformer, true);
      rewriteLoaded(instrumentation, transformer);
      if (!jdk.missing().isEmpty()) {
        throw new IllegalStateException(
            "its classes differ from those of JDK 25, so these cannot be simulated: "
                + jdk.missing());
      }
      // Its initialiser starts the thread that our scheduler replaces, which ends at once by now.
      Class.forName("java.lang.VirtualThread");
      ClassHooks.prepare();
      JdkObjects.prepare(new JdkStepRewriter(instrumentation));
      JdkServices.install();
      Simulation.setPrepared();
      endWithParent();
      // The JVM has opened the jar by now, and nobody else needs it.
      Files.delete(Path.of(arguments));
    } catch (Throwable e) {
      System.err.println(
          "ordeal: JDK "
              + System.getProperty("java.version")
              + " cannot run simulated programs: "
              + e);
      Runtime.getRuntime().halt(EXIT_FAILED);
    }
  }

  /** Ends this JVM after the process that started it, even if that was killed. */
  @SuppressWarnings("FutureReturnValueIgnored") // Nobody waits for that.
  private static void endWithParent() {
    ProcessHandle.current()
        .parent()
        .ifPresent(parent -> parent.onExit().thenRun(() -> System.exit(EXIT_FAILED)));
  }

  /** Lets the hooks reach the few private parts of the JDK that they need. */
  private static void openJdk(Instrumentation instrumentation) {
    Set<Module> us = Set.of(Simulation.class.getModule());
    Map<String, Set<Module>> opened = new HashMap<>();
    for (String name :
        List.of(
            "java.lang",
            "java.lang.invoke",
            "java.net",
            "java.io",
            "java.util.concurrent.locks",
            "sun.nio.ch",
            "sun.nio.fs",
            "jdk.internal.misc",
            "jdk.internal.vm")) {
      opened.put(name, us);
    }
    instrumentation.redefineModule(
        Object.class.getModule(), Set.of(), opened, opened, Set.of(), Map.of());
  }

  private static void rewriteLoaded(Instrumentation instrumentation, Transformer transformer)
      throws ClassNotFoundException, UnmodifiableClassException {
    for (String name : JdkRewriter.needed()) {
      Class.forName(name, false, ClassLoader.getPlatformClassLoader());
    }
    List<Class<?>> loaded = new ArrayList<>();
    for (Class<?> type : instrumentation.getAllLoadedClasses()) {
      if (instrumentation.isModifiableClass(type)
          && !type.isArray()
          && type.getModule().isNamed()
          && transformer.hasMissed(type.getName().replace('.', '/'))) {
        loaded.add(type);
      }
    }
    instrumentation.retransformClasses(loaded.toArray(new Class<?>[0]));
  }

  private static final class Transformer implements ClassFileTransformer {
    private static final ClassLoader OF_ORDEAL = ClassLoader.getSystemClassLoader();

    private final JdkRewriter jdk;
    private final Set<String> seenOfJdk = Collections.synchronizedSet(new HashSet<>());
    private final ProgramRewriter programs = new ProgramRewriter();
    private final RewrittenClasses known = new RewrittenClasses();
    private final Map<WatchedClasses, RewrittenClasses> knownWatched = new ConcurrentHashMap<>();
    private final Map<ClassShapes, RewrittenClasses> knownToKeep =
        Collections.synchronizedMap(new WeakHashMap<>());

    Transformer(JdkRewriter jdk) {
      this.jdk = jdk;
    }

    @Override
    public byte[] transform(
        Module module,
        ClassLoader loader,
        String name,
        Class<?> redefined,
        ProtectionDomain domain,
        byte[] original) {
      try {
        if (module.isNamed() && (loader == null || module.getLayer() == ModuleLayer.boot())) {
          return name == null ? null : ofJdk(name, original);
        }
        if (module.isNamed() && module.getLayer() == null) {
          // A proxy.
          return null;
        }
        ClassLoader program = programOf(loader);
        if (program == null) {
          return null;
        }
        byte[] rewritten = name == null ? null : ofProgram(program, name, original);
        KeptClasses kept = Keeping.of(program);
        if (kept == null
            || (name != null && name.startsWith("$Proxy", name.lastIndexOf('/') + 1))) {
          return rewritten;
        }
        if (loader != program) {
          kept.generated().refuseLinksToRenamed(original);
          return orGiveUp(
              kept,
              name,
              rewritten == null ? original : rewritten,
              file -> UnkeptRewriter.rewrite(kept.generated().shapes(), file));
        }
        if (name != null && kept.shapes().find(name).isEmpty()) {
          kept.generated().defining(original);
          return orGiveUp(
              kept,
              name,
              rewritten,
              file -> StaticsRewriter.rewrite(kept.generated().shapes(), file));
        }
        if (name == null || !kept.shapes().has(name, original)) {
          Keeping.giveUp(kept, KeptClasses.DEFINES);
          return rewritten;
        }
        return orGiveUp(kept, name, rewritten, file -> toKeep(kept, name, file));
      } catch (Throwable e) {
        // The JVM would ignore it, and the class would run in real time.
        System.err.println(
            "ordeal: class " + name + " cannot be rewritten for the simulation: " + e);
        Runtime.getRuntime().halt(EXIT_FAILED);
        return null;
      }
    }

    boolean hasMissed(String name) {
      return jdk.concerns(name) && !seenOfJdk.contains(name);
    }

    private byte[] ofJdk(String name, byte[] original) {
      seenOfJdk.add(name);
      byte[] edited = jdk.concerns(name) ? jdk.rewrite(name, original) : null;
      byte[] forJvm =
          name.startsWith("java/lang/invoke/")
              ? null
              : ForJvm.initialiser(edited == null ? original : edited);
      return forJvm == null ? edited : forJvm;
    }

    private byte[] ofProgram(ClassLoader program, String name, byte[] original) {
      WatchedClasses watched = WatchedClasses.of(program);
      if (watched.includes(name.replace('/', '.'))) {
        return knownWatched
            .computeIfAbsent(watched, any -> new RewrittenClasses())
            .get(name, original, file -> programs.rewrite(PlaceRewriter.rewrite(watched, file)));
      }
      return known.get(name, original, programs::rewrite);
    }

    private byte[] toKeep(KeptClasses kept, String name, byte[] file) {
      return knownToKeep
          .computeIfAbsent(kept.shapes(), shapes -> new RewrittenClasses())
          .get(name, file, bytes -> StaticsRewriter.rewrite(kept.shapes(), bytes));
    }

    private static byte[] orGiveUp(
        KeptClasses kept, String name, byte[] file, UnaryOperator<byte[]> rewrite) {
      try {
        return rewrite.apply(file);
      } catch (RuntimeException e) {
        // Such as a method that becomes too large.
        Keeping.giveUp(kept, "class " + name + " cannot be rewritten: " + e.getMessage());
        return file;
      }
    }

    /** Returns the loader of the program that a loader belongs to; null if there is none. */
    private static ClassLoader programOf(ClassLoader loader) {
      for (ClassLoader each = loader; each != null; each = each.getParent()) {
        if (each instanceof ProgramClasses) {
          return each;
        }
        if (each == OF_ORDEAL) {
          return null;
        }
      }
      // A program may create class loaders that do not descend from its own.
      return loader == null || loader == OF_ORDEAL.getParent() ? null : LoaderHooks.ofCaller();
    }
  }
}
