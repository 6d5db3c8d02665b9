package servers;

import com.sun.net.httpserver.HttpServer;
import java.io.*;
import java.net.*;
import java.nio.file.*;
import java.util.concurrent.Executors;

/** The set behind servers that store nothing themselves: a file in the working folder. */
public final class Items {
  private static final Path FILE = Path.of("data", "items");

  public interface Handler {
    Object answer(String request) throws Exception;
  }

  /** Answers the same requests over HTTP, for a library that has no client of its own. */
  public static void serve(Handler handler) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(7000), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", call -> {
      try (call) {
        byte[] body = ("" + handler.answer(new String(call.getRequestBody().readAllBytes()))).getBytes();
        call.sendResponseHeaders(200, body.length);
        call.getResponseBody().write(body);
      } catch (Exception e) {
        System.out.println("not answered: " + e);
      }
    });
    server.start();
  }

  /** Relays connections to the given host, so that a partition can cut a single server from clients. */
  public static void main(String[] arguments) throws IOException {
    for (ServerSocket listener = new ServerSocket(7000); ; ) {
      Socket client = listener.accept();
      new Thread(() -> {
        try (client; Socket server = new Socket(arguments[0], 7000)) {
          new Thread(() -> copy(client, server)).start();
          copy(server, client);
        } catch (IOException e) {
          System.out.println("not relayed: " + e);
        }
      }).start();
    }
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // One side has gone, and the other one is closed now.
    }
  }

  /** Adds a number, or with "null" returns all in JSON. */
  public static synchronized String answer(String request) {
    try {
      if (request.equals("null")) {
        return Files.exists(FILE) ? Files.readAllLines(FILE).toString() : "[]";
      }
      Files.writeString(FILE, request + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      return "[]";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
