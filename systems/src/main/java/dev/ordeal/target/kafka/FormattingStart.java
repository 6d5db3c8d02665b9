package dev.ordeal.target.kafka;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The main class of a node. It runs {@code kafka-storage format} unless the data directory is
 * formatted, and then the server. Only that tool turns on the default features of a version. Both
 * run in one JVM, since a simulated node is one Java program.
 */
public final class FormattingStart {
  private static final String CLUSTER_ID = "ordealordealordealorde";

  private FormattingStart() {}

  /** Takes the server's configuration file and its data directory. */
  public static void main(String[] arguments) throws Throwable {
    String config = arguments[0];
    if (!Files.exists(Path.of(arguments[1], "meta.properties"))) {
      int code = format(config);
      if (code != 0) {
        System.exit(code);
      }
    }
    runMain("kafka.Kafka", config);
  }

  /** Returns the exit code of the tool, which would otherwise end the JVM. */
  private static int format(String config) throws Throwable {
    Class<?> exit = exitClass();
    Class<?> procedure = Class.forName(exit.getName() + "$Procedure");
    AtomicInteger code = new AtomicInteger();
    InvocationHandler leaveTool =
        (proxy, method, codeAndMessage) -> {
          code.set((Integer) codeAndMessage[0]);
          throw new CancellationException();
        };
    exit.getMethod("setExitProcedure", procedure)
        .invoke(
            null,
            Proxy.newProxyInstance(exit.getClassLoader(), new Class<?>[] {procedure}, leaveTool));
    try {
      runMain("kafka.tools.StorageTool", "format", "--config", config, "--cluster-id", CLUSTER_ID);
    } catch (CancellationException exited) {
      // The tool has ended.
    }
    exit.getMethod("resetExitProcedure").invoke(null);
    return code.get();
  }

  private static Class<?> exitClass() throws ClassNotFoundException {
    try {
      return Class.forName("org.apache.kafka.common.utils.internals.Exit");
    } catch (ClassNotFoundException earlierVersion) {
      return Class.forName("org.apache.kafka.common.utils.Exit");
    }
  }

  private static void runMain(String mainClass, String... arguments) throws Throwable {
    try {
      Class.forName(mainClass).getMethod("main", String[].class).invoke(null, (Object) arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
