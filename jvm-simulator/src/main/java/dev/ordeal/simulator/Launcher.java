package dev.ordeal.simulator;

import dev.ordeal.simulator.linux.JavaProcess;
import dev.ordeal.simulator.process.JdkInternals;
import dev.ordeal.simulator.process.JvmOptions;
import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * Starts a simulated process the way the {@code java} launcher does, and calls its {@code main}.
 */
final class Launcher {
  private static final MethodHandle ROOT_GROUP = JdkInternals.method(ThreadGroup.class, "<init>");

  private final SimulatedProcess process;
  private final ProgramClasses classes;
  private final String mainClass;
  private final List<String> arguments;
  private final Consumer<String> notes;

  Launcher(
      SimulatedProcess process,
      ProgramClasses classes,
      String mainClass,
      List<String> arguments,
      Consumer<String> notes) {
    this.process = process;
    this.classes = classes;
    this.mainClass = mainClass;
    this.arguments = arguments;
    this.notes = notes;
  }

  /** Returns the class path of a program, followed by the jars of its agents. */
  static List<Path> classPath(Program program, JvmOptions options) {
    List<Path> all = new ArrayList<>(program.classPath());
    options.agents().forEach(agent -> all.add(agent.jar()));
    return all;
  }

  /** Starts the thread {@code main}, from which the program's own threads inherit. */
  @SuppressWarnings("ReturnValueIgnored") // These are fixed before the program can set properties.
  void start() {
    Locale.getDefault();
    Charset.defaultCharset();
    process.options().grant(classes);
    ThreadGroup group = new ThreadGroup((ThreadGroup) JdkInternals.call(ROOT_GROUP), "main");
    Thread main = new Thread(group, this::run, "main");
    main.setDaemon(false);
    main.setContextClassLoader(classes);
    main.start();
  }

  private void run() {
    try {
      for (JvmOptions.Agent agent : process.options().agents()) {
        premain(agent);
      }
      Method main = classes.loadClass(mainClass).getMethod("main", String[].class);
      // Its class need not be public.
      main.setAccessible(true);
      main.invoke(null, (Object) arguments.toArray(new String[0]));
    } catch (InvocationTargetException e) {
      failed(e.getCause());
    } catch (LinkageError e) {
      failed(e);
    } catch (ReflectiveOperationException | IOException e) {
      JavaProcess.ofCaller().ifPresent(own -> own.giveUp("on JDK 25 it fails with " + e));
      process.lastException().uncaught(e);
      process.err().println("Error: cannot run the main class " + mainClass + ": " + e);
      process.halt(1);
    }
  }

  private void failed(Throwable thrown) {
    process.mainFailed();
    Launcher.<RuntimeException>rethrow(thrown);
  }

  /**
   * Rethrows any exception, even a checked one, so that it reaches the thread's uncaught exception
   * handler.
   */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void rethrow(Throwable thrown) throws T {
    throw (T) thrown;
  }

  private void premain(JvmOptions.Agent agent) throws IOException, ReflectiveOperationException {
    String name;
    try (JarFile jar = new JarFile(agent.jar().toFile())) {
      Manifest manifest = jar.getManifest();
      name = manifest == null ? null : manifest.getMainAttributes().getValue("Premain-Class");
    }
    if (name == null) {
      throw new IOException(agent.jar() + " names no Premain-Class in its manifest");
    }
    Class<?> type = classes.loadClass(name.strip());
    Method premain;
    try {
      premain = type.getDeclaredMethod("premain", String.class, Instrumentation.class);
    } catch (NoSuchMethodException e) {
      premain = type.getDeclaredMethod("premain", String.class);
    }
    premain.setAccessible(true);
    if (premain.getParameterCount() == 1) {
      premain.invoke(null, agent.arguments());
    } else {
      premain.invoke(null, agent.arguments(), new ProgramAgents(process, classes, notes));
    }
  }
}
