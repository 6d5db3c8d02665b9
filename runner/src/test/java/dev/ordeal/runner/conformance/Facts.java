package dev.ordeal.runner.conformance;

import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;

/**
 * Prints what a program observes of its JVM and machine, in a form that is the same on every real
 * machine.
 */
public final class Facts {
  static final String MARK = "FACT ";
  static final int PORT = 7000;

  private Facts() {}

  /** Something that a program does. */
  interface Action {
    void run() throws Exception;
  }

  static void fact(String name, Callable<Object> question) {
    Object answer;
    try {
      answer = question.call();
    } catch (Exception | OutOfMemoryError e) {
      answer = "throws " + e;
    }
    System.out.println(MARK + name + " = " + answer);
  }

  /** Returns the kind of exception that an action throws. */
  static String thrown(Action action) {
    try {
      action.run();
      return "nothing";
    } catch (Exception e) {
      return (e instanceof ExecutionException ? e.getCause() : e).getClass().getSimpleName();
    }
  }

  /** Takes a folder for this program alone, and whether to listen on a port at the end. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    JdkFacts.print(folder);
    MachineFacts.print(folder);
    HashFacts.print();
    ChannelFacts.print();
    SelectorFacts.print();
    SocketStateFacts.print();
    if (Boolean.parseBoolean(arguments[1])) {
      try (ServerSocket done = new ServerSocket(PORT)) {
        while (!done.isClosed()) {
          done.accept().close();
        }
      }
    }
    System.exit(0);
  }
}
