package org.example.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A store over HTTP that replays its journal at each start, perhaps with a planted bug. */
public final class JournalStore {
  private final Map<String, String> values = new HashMap<>();
  private final Path journal;

  private JournalStore(Path journal, String bug) throws IOException {
    this.journal = journal;
    for (String line : Files.exists(journal) ? Files.readAllLines(journal) : List.<String>of()) {
      String[] words = line.split(" ", 3);
      if (words[0].equals("DELETE") && !bug.equals("deletion")) {
        values.remove(words[1]);
      } else if (words[0].equals("PUT")
          && !(bug.equals("overwrite") && values.containsKey(words[1]))) {
        values.put(words[1], bug.equals("size") ? Truncation.of(words[2]) : words[2]);
      }
    }
  }

  private static final class Truncation {
    static String of(String json) {
      return json.length() > 1_024 ? json.substring(0, 1_024) + '"' : json;
    }
  }

  /** Takes the host, the port, the folder and the bug. */
  public static void main(String[] arguments) throws IOException {
    JournalStore store = new JournalStore(Path.of(arguments[2], "journal"), arguments[3]);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])), 0);
    server.createContext("/", store::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String method = exchange.getRequestMethod();
    String key = exchange.getRequestURI().getPath();
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    if (!method.equals("GET")) {
      Files.writeString(
          journal,
          method + " " + key + " " + body + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
      values.compute(key, (any, old) -> method.equals("PUT") ? body : null);
    }
    exchange.sendResponseHeaders(values.containsKey(key) ? 200 : 404, 0);
    exchange.getResponseBody().write(values.getOrDefault(key, "").getBytes(UTF_8));
    exchange.close();
  }

  /** Writes its target file. */
  public static Path describe(Path folder, String bug) throws IOException {
    return Files.writeString(
        folder.resolve("journal.yml"),
        """
        port: 8000
        value-bytes: 5000
        http:
          read: {request: 'GET /${key}', absent: 404}
          write: {request: 'PUT /${key}', body: '${value}'}
          delete: {request: 'DELETE /${key}'}
        node:
          command: [java, -cp, '%s', %s, '${host}', '${port}', '${data}', %s]
        """
            .formatted(
                Path.of("target/test-classes").toAbsolutePath(),
                JournalStore.class.getName(),
                bug));
  }
}
