package dev.ordeal.simulator.programs;

import java.io.File;
import java.io.FileOutputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.Buffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AccessController;
import java.security.Policy;
import java.security.PrivilegedAction;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.management.ObjectName;
import javax.security.auth.Subject;

/** Prints the effects of its command line. It is also a Java agent. */
@SuppressWarnings("ReferenceEquality")
public final class Command {
  /** The class whose string constant the agent replaces. */
  static final class Changed {
    private Changed() {}

    static String word() {
      return "as compiled";
    }
  }

  /** Tells the time, from a class loader that does not descend from the program's. */
  public static final class Apart implements LongSupplier {
    /** Called by reflection. */
    public Apart() {}

    @Override
    public long getAsLong() {
      return System.currentTimeMillis();
    }
  }

  private Command() {}

  /**
   * Replaces the string in {@link Changed} with the agent's argument, which has the same length.
   */
  public static void premain(String word, Instrumentation instrumentation) {
    instrumentation.addTransformer(
        new ClassFileTransformer() {
          @Override
          public byte[] transform(
              ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] file) {
            String text = new String(file, StandardCharsets.ISO_8859_1);
            return name.endsWith("$Changed")
                ? text.replace("as compiled", word).getBytes(StandardCharsets.ISO_8859_1)
                : null;
          }
        });
  }

  /** Prints the facts of the kind that the first argument names. */
  public static void main(String[] arguments) throws Exception {
    switch (arguments[0]) {
      case "options" -> options();
      case "files" -> files(Path.of(arguments[1]));
      case "threads" -> threads();
      default -> old();
    }
  }

  private static void options() throws Exception {
    System.out.println("class " + Changed.word());
    System.out.println("open " + Buffer.class.getDeclaredField("address").trySetAccessible());
    System.out.println(
        List.of(
            Locale.getDefault().getLanguage(),
            TimeZone.getDefault().getID(),
            Charset.defaultCharset()));
    Runtime runtime = Runtime.getRuntime();
    System.out.println(runtime.availableProcessors() + " and " + (runtime.maxMemory() >> 20));
  }

  private static void files(Path home) throws Exception {
    Files.createDirectories(Path.of("folder"));
    new FileOutputStream("folder/old").close();
    System.out.println("renamed " + new File("folder/old").renameTo(new File("new")));
    System.out.println("at home " + Files.exists(home.resolve("new")));
    System.out.println(
        "system " + (ClassLoader.getSystemClassLoader() == Command.class.getClassLoader()));
    URL[] own = {Command.class.getProtectionDomain().getCodeSource().getLocation()};
    try (URLClassLoader apart = new URLClassLoader(own, null)) {
      Object clock = apart.loadClass(Apart.class.getName()).getConstructor().newInstance();
      long difference = ((LongSupplier) clock).getAsLong() - System.currentTimeMillis();
      System.out.println("same clock " + (Math.abs(difference) <= 1));
    }
  }

  private static void threads() throws Exception {
    Thread main = Thread.currentThread();
    Thread other =
        new Thread(
            () ->
                System.out.println(
                    Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(true, true))
                        .map(info -> info.getThreadName() + " " + info.getThreadState())
                        .filter(line -> line.startsWith("other"))
                        .toList()),
            "other");
    other.start();
    other.join();
    System.out.println("only main " + Thread.getAllStackTraces().keySet().equals(Set.of(main)));
    System.out.println(main.getThreadGroup().getName() + " has " + Thread.activeCount());
    ObjectName runtime = new ObjectName("java.lang:type=Runtime");
    System.out.println(ManagementFactory.getPlatformMBeanServer().getAttribute(runtime, "Name"));
  }

  @SuppressWarnings("removal") // That is what is tested.
  private static void old() {
    Policy.setPolicy(new Policy() {});
    System.setSecurityManager(new SecurityManager());
    PrivilegedAction<Subject> who = () -> Subject.getSubject(AccessController.getContext());
    Subject subject = new Subject();
    System.out.println("subjects " + who.run() + " " + subject.equals(Subject.doAs(subject, who)));
  }
}
