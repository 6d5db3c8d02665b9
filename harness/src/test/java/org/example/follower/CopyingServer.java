package org.example.follower;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Registers over HTTP. All nodes forward to n1, and the own copy of a restarted one seems empty for
 * a while.
 */
public final class CopyingServer {
  private static final Map<String, String> VALUES = new ConcurrentHashMap<>();

  private static final Set<String> ASKED = ConcurrentHashMap.newKeySet();

  /** What is wrong with a restarted node's copy of the workload's keys. */
  enum Flaw {
    NONE,
    /** It lacks them. */
    GAP,
    /** Each gets its value just after its first read. */
    LATE_WRITE,
    UNREADABLE
  }

  private CopyingServer() {}

  /**
   * Takes its name, host and port, for how many seconds after a restart it copies nothing, and a
   * flaw.
   */
  public static void main(String[] arguments) throws IOException {
    boolean isRestart = !new File("started").createNewFile();
    long copiesFrom =
        System.nanoTime() + TimeUnit.SECONDS.toNanos(isRestart ? Long.parseLong(arguments[3]) : 0);
    HttpHandler handler =
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          boolean isStale = path.startsWith("/local") && System.nanoTime() - copiesFrom < 0;
          Flaw flaw =
              isRestart && path.startsWith("/local/k") ? Flaw.valueOf(arguments[4]) : Flaw.NONE;
          String answer =
              isStale || flaw == Flaw.GAP || (flaw == Flaw.LATE_WRITE && ASKED.add(path))
                  ? "null"
                  : arguments[0].equals("n1") ? execute(path.split("/", -1)) : forward(path);
          exchange.sendResponseHeaders(flaw == Flaw.UNREADABLE ? 500 : 200, answer.length());
          exchange.getResponseBody().write(answer.getBytes(UTF_8));
          exchange.close();
        };
    for (int port : new int[] {Integer.parseInt(arguments[2]), 7001}) {
      HttpServer server = HttpServer.create(new InetSocketAddress(arguments[1], port), 0);
      server.createContext("/", handler);
      server.start();
    }
  }

  private static String execute(String[] words) {
    // The first write of the check is acknowledged and lost, which some systems may do.
    if (words[1].equals("write") && !(words[2].equals("replicated") && words[3].equals("1"))) {
      VALUES.put(words[2], words[3]);
    }
    return VALUES.getOrDefault(words[2], "null");
  }

  private static String forward(String path) throws IOException {
    try (InputStream answer = URI.create("http://n1:7001" + path).toURL().openStream()) {
      return new String(answer.readAllBytes(), UTF_8);
    }
  }
}
