package dev.ordeal.runner.conformance;

import static dev.ordeal.runner.conformance.Facts.fact;
import static dev.ordeal.runner.conformance.Facts.thrown;

import java.io.ObjectInputFilter;
import java.lang.management.ManagementFactory;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.URL;
import java.nio.Buffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import javax.management.ObjectName;

/**
 * The effects of the command line, and the JDK's global state, which a second node must find
 * untouched.
 */
@SuppressWarnings("ReferenceEquality")
final class JdkFacts {
  static final List<String> OPTIONS =
      List.of(
          "-ea",
          "-Xmx64m",
          "-XX:ActiveProcessorCount=8",
          "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "-Duser.timezone=Asia/Tokyo",
          "-Duser.language=tr",
          "-Duser.country=TR",
          "-Dfile.encoding=ISO-8859-1");

  private static final ThreadLocal<String> INHERITED = new InheritableThreadLocal<>();

  private JdkFacts() {}

  static void print(Path folder) {
    commandLine(folder);
    state();
    threads();
  }

  private static void commandLine(Path folder) {
    fact("assertions", JdkFacts.class::desiredAssertionStatus);
    fact("size of the heap", () -> Math.round(Runtime.getRuntime().maxMemory() / 16.0 / (1 << 20)));
    fact("full heap", () -> new byte[80 << 20].length);
    fact("processors", Runtime.getRuntime()::availableProcessors);
    fact(
        "options",
        () -> ManagementFactory.getRuntimeMXBean().getInputArguments().containsAll(OPTIONS));
    fact("opened package", () -> Buffer.class.getDeclaredField("address").trySetAccessible());
    fact("closed package", () -> String.class.getDeclaredField("value").trySetAccessible());
    fact("`java.util`", () -> ArrayList.class.getDeclaredField("size").trySetAccessible());
    fact("time zone", () -> ZoneId.systemDefault());
    fact("encoding", Charset::defaultCharset);
    fact("temporary folder", () -> Files.createTempFile("fact", "").startsWith(folder));
    fact("class path", () -> System.getProperty("java.class.path"));
    fact(
        "system class loader",
        () -> ClassLoader.getSystemClassLoader() == Facts.class.getClassLoader());
    fact(
        "classes of Ordeal", () -> ClassLoader.getSystemResource("dev/ordeal/harness/Trial.class"));
  }

  private static void state() {
    fact("locale", Locale::getDefault);
    Locale.setDefault(Locale.GERMANY);
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Oslo"));
    fact("property", () -> System.setProperty("fact", "set"));
    fact("security property", () -> Security.getProperty("fact"));
    Security.setProperty("fact", "set");
    fact("security providers", () -> Security.getProviders()[0].getName());
    fact("removed provider", () -> Security.getProvider("SunSASL") != null);
    Security.removeProvider("SunSASL");
    fact("handlers of logs", () -> Logger.getLogger("").getHandlers().length);
    Logger.getLogger("").addHandler(new StreamHandler());
    fact("levels of logs", () -> Level.parse("FINE") + thrown(() -> Level.parse("OWN")));
    fact("own level", () -> new Level("OWN", 1234) {});
    fact("URL handlers", () -> thrown(() -> URL.setURLStreamHandlerFactory(protocol -> null)));
    fact(
        "serial filter",
        () ->
            thrown(() ->
                ObjectInputFilter.Config.setSerialFilter(
                    info -> ObjectInputFilter.Status.UNDECIDED)));
    fact("cookies", CookieHandler::getDefault);
    CookieHandler.setDefault(new CookieManager());
    fact("handler of exceptions", () -> Thread.getDefaultUncaughtExceptionHandler() != null);
    Thread.setDefaultUncaughtExceptionHandler((thread, e) -> System.out.println(e));
    fact(
        "platform beans",
        () ->
            ManagementFactory.getPlatformMBeanServer()
                .getAttribute(new ObjectName("java.lang:type=OperatingSystem"), "Name"));
  }

  /** Its calls of inherited static methods name this class, and not {@link Thread}. */
  private static final class Worker extends Thread {
    private volatile List<Boolean> seen = List.of();

    @Override
    public void run() {
      boolean hadNone = getDefaultUncaughtExceptionHandler() == null;
      UncaughtExceptionHandler handler = (thread, thrown) -> thrown.printStackTrace();
      setDefaultUncaughtExceptionHandler(handler);
      seen =
          List.of(
              currentThread() == this,
              hadNone,
              Thread.getDefaultUncaughtExceptionHandler() == handler);
    }
  }

  private static void threads() {
    Thread main = Thread.currentThread();
    fact(
        "subclass of Thread",
        () -> {
          Worker worker = new Worker();
          worker.start();
          worker.join();
          return worker.seen;
        });
    fact(
        "main thread",
        () -> List.of(main.getName(), main.isDaemon(), main.getThreadGroup().getName()));
    fact("all threads", () -> Thread.getAllStackTraces().containsKey(main));
    fact(
        "managed thread",
        () -> ManagementFactory.getThreadMXBean().getThreadInfo(main.threadId()).getThreadName());
    fact(
        "stack traces",
        () ->
            Stream.of(new Throwable().getStackTrace())
                .anyMatch(frame -> frame.getClassName().endsWith("VirtualThread")));
    fact(
        "delayed executor",
        () ->
            CompletableFuture.supplyAsync(
                    () -> "ran", CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS))
                .get(30, TimeUnit.SECONDS));
    fact(
        "inherited variable",
        () -> {
          INHERITED.set("at its creation");
          FutureTask<String> seen = new FutureTask<>(INHERITED::get);
          Thread child = new Thread(seen);
          INHERITED.set("at its start");
          child.start();
          return seen.get();
        });
    fact(
        "thread group",
        () -> {
          ThreadGroup group = new ThreadGroup("fact");
          Semaphore end = new Semaphore(0);
          new Thread(group, end::acquireUninterruptibly).start();
          int count = group.activeCount();
          end.release();
          return count;
        });
  }
}
