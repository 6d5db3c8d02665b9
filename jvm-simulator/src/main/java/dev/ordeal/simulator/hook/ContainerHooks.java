package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.linux.JavaCall;
import dev.ordeal.simulator.linux.JavaFiles;
import dev.ordeal.simulator.linux.JavaProcess;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InaccessibleObjectException;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** What a Java program in a container gets besides its files: names, signals and refusals. */
public final class ContainerHooks {
  private ContainerHooks() {}

  static JavaProcess process() {
    return JavaProcess.ofCaller().orElseThrow();
  }

  static JavaFiles files() {
    return process().files();
  }

  static JavaCall call(Sys sys) {
    return process().call(sys);
  }

  /** Returns the result of a call, or throws as {@code java.io} does. */
  static long checked(long result) throws IOException {
    if (result < 0) {
      throw new IOException(UnixStructs.error(result).getMessage());
    }
    return result;
  }

  /** Stops a method of the JDK that would reach the real machine. */
  public static void refuse() {
    if (CurrentLoop.isInSandbox()) {
      StackTraceElement caller = new Throwable().getStackTrace()[1];
      throw process().refuse("it calls " + caller.getClassName() + "." + caller.getMethodName());
    }
  }

  public static void start(ProcessBuilder builder) {
    if (CurrentLoop.isInSandbox()) {
      throw process().refuse("it starts the child process " + builder.command().get(0));
    }
  }

  public static void downcallHandle() {
    if (CurrentLoop.isInSandbox()) {
      throw process().refuse("it calls native functions");
    }
  }

  /**
   * Called when a stack trace is read. Libraries try out the JDK's methods all the time, but they
   * log only the errors that matter.
   */
  public static void getOurStackTrace(Throwable thrown) {
    boolean mayBeOfJdk =
        (thrown instanceof LinkageError
                && !(thrown instanceof ExceptionInInitializerError)
                && !(thrown instanceof UnsatisfiedLinkError))
            || thrown instanceof ClassNotFoundException
            || thrown instanceof NoSuchFieldException
            || thrown instanceof NoSuchMethodException
            || thrown instanceof IllegalAccessException
            || thrown instanceof InaccessibleObjectException
            || thrown instanceof UnsupportedOperationException;
    if (mayBeOfJdk && CurrentLoop.isInSandbox()) {
      process().giveUp("on JDK 25 it reports " + thrown.toString().lines().findFirst().orElse(""));
    }
  }

  /**
   * A class initialiser of the JDK sees the real machine, so it must not search the program's
   * loaders.
   */
  public static ClassLoader contextLoader(ClassLoader own) {
    ThreadLoop loop = Running.loopEvenForJvm();
    return loop != null && loop.current().isForJvm() && loop.current().sandbox().isPresent()
        ? ClassLoader.getPlatformClassLoader()
        : own;
  }

  /** Returns the image's trust store in place of the worker's. */
  public static String inOwnJdk(String store) {
    return CurrentLoop.isInSandbox()
        ? System.getProperty("java.home") + "/lib/security/" + new File(store).getName()
        : store;
  }

  public static Object handle(Object signal, Object handler) {
    return process().signals().handle(signal, handler);
  }

  public static InetAddress[] getAllByName0(String name) throws UnknownHostException {
    return process().resolver().addresses(name).toArray(new InetAddress[0]);
  }

  public static InetAddress getLocalHost() throws UnknownHostException {
    return getAllByName0(process().resolver().hostName())[0];
  }

  public static String getHostFromNameService(InetAddress address) {
    return process().resolver().nameOf(address).orElse(address.getHostAddress());
  }
}
