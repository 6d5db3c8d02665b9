package org.example.races;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Sells one seat, and checks in one of several wrong ways whether it is free. */
public final class Seats {
  private static final AtomicInteger STOCK = new AtomicInteger(1);
  private static final Map<String, String> SOLD = new ConcurrentHashMap<>();
  private static boolean taken;
  private static volatile boolean gone;

  private Seats() {}

  public static boolean book(String way) {
    boolean isFree =
        switch (way) {
          case "volatile" -> !gone;
          case "atomic" -> STOCK.get() > 0;
          case "map" -> !SOLD.containsKey("1A");
          case "monitors" -> !isTaken();
          default -> !taken;
        };
    if (isFree) {
      switch (way) {
        case "volatile" -> gone = true;
        case "atomic" -> STOCK.decrementAndGet();
        case "map" -> SOLD.put("1A", "sold");
        case "monitors" -> take();
        default -> taken = true;
      }
    }
    return isFree;
  }

  private static synchronized boolean isTaken() {
    return taken;
  }

  private static synchronized void take() {
    taken = true;
  }

  /** Lets four customers ask a server at once. */
  public static long sell(String url) throws Exception {
    Callable<Boolean> customer =
        () -> {
          try (InputStream answer = URI.create(url).toURL().openStream()) {
            return answer.read() == 't';
          }
        };
    long sold = 0;
    for (Future<Boolean> each :
        Executors.newFixedThreadPool(4).invokeAll(Collections.nCopies(4, customer))) {
      sold += each.get() ? 1 : 0;
    }
    return sold;
  }

  public static void main(String[] arguments) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext(
        "/",
        exchange -> {
          boolean isBooked = book(exchange.getRequestURI().getPath().substring(1));
          exchange.sendResponseHeaders(200, 1);
          exchange.getResponseBody().write(isBooked ? 't' : 'f');
          exchange.close();
        });
    server.start();
  }
}
