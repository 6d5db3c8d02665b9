package org.example.journal;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Replaces a key's file by a rename. On ext4, the fsync of its audit log commits that too. */
public record RenamingStore(Path folder, boolean syncsFolder) {
  /** Takes the host, the port, the folder and whether to sync it. */
  public static void main(String[] arguments) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])), 0);
    server.createContext(
        "/", new RenamingStore(Path.of(arguments[2]), Boolean.parseBoolean(arguments[3]))::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    Path file = folder.resolve(exchange.getRequestURI().getPath().substring(1));
    if (exchange.getRequestMethod().equals("PUT")) {
      Path next = Files.write(folder.resolve("next"), exchange.getRequestBody().readAllBytes());
      force(next);
      Files.move(next, file, ATOMIC_MOVE);
      force(
          syncsFolder
              ? folder
              : Files.writeString(folder.resolve("audit"), "put\n", CREATE, APPEND));
    }
    exchange.sendResponseHeaders(Files.exists(file) ? 200 : 404, 0);
    if (Files.exists(file)) {
      exchange.getResponseBody().write(Files.readAllBytes(file));
    }
    exchange.close();
  }

  private static void force(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }
}
