package org.example.versioned;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A store over HTTP that appends each write to a file. Its arguments plant weaknesses. */
public final class VersionedServer {
  private final Map<String, String> values = new TreeMap<>();
  private final Path log;
  private final boolean compactsInPlace;

  private VersionedServer(Path log, boolean compactsInPlace) throws IOException {
    this.log = log;
    this.compactsInPlace = compactsInPlace;
    if (Files.exists(log)) {
      Files.readAllLines(log).stream()
          .map(line -> line.split(" ", 2))
          .forEach(pair -> values.put(pair[0], pair[1]));
    }
  }

  /**
   * Takes an address, a port and a folder, and then {@code migrates}, {@code forgets} or {@code
   * in-place}.
   */
  public static void main(String[] arguments) throws IOException {
    List<String> words = List.of(arguments);
    Path old = Path.of(arguments[2], "v1");
    Path log =
        words.contains("migrates") || words.contains("forgets") ? old.resolveSibling("v2") : old;
    if (words.contains("migrates") && Files.exists(old)) {
      Files.move(old, log);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("stopping")));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])), 0);
    server.createContext("/", new VersionedServer(log, words.contains("in-place"))::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      if (path.equals("/compact")) {
        compact();
      } else if (exchange.getRequestMethod().equals("PUT")) {
        Files.writeString(
            log, path + " " + body + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        values.put(path, body);
      }
      byte[] answer = values.getOrDefault(path, "-").getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(
          values.containsKey(path) || path.equals("/compact") ? 200 : 404, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  private void compact() throws IOException {
    Path next = compactsInPlace ? log : log.resolveSibling("next");
    Files.write(
        next,
        values.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList());
    Files.move(next, log, StandardCopyOption.ATOMIC_MOVE);
  }
}
