package dev.ordeal.compatibility;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tries lines of the form {@code METHOD PATH [Header:value]... [BODY] -> STATUS [WORD]...}. */
final class HttpProbe {
  private static final Pattern LINE =
      Pattern.compile("(\\w+) (\\S+)((?: [A-Z][\\w-]+:\\S+)*) ?(.*?) -> (\\d+) ?(.*)");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI server;

  HttpProbe(URI server) {
    this.server = server;
  }

  /**
   * Sends the request of a line.
   *
   * @throws IOException unless the answer has the status, and each word is in its type or body
   */
  void send(String line) throws IOException, InterruptedException {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException("expected METHOD PATH -> STATUS");
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(server.resolve(parts.group(2)))
            .timeout(Duration.ofMinutes(1))
            .method(parts.group(1), HttpRequest.BodyPublishers.ofString(parts.group(4)));
    for (String header : words(parts.group(3))) {
      int colon = header.indexOf(':');
      request.header(header.substring(0, colon), header.substring(colon + 1));
    }
    HttpResponse<String> answer =
        client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != Integer.parseInt(parts.group(5))) {
      throw new IOException("the status is " + answer.statusCode());
    }
    String text = answer.headers().firstValue("Content-Type").orElse("") + " " + answer.body();
    List<String> missing =
        words(parts.group(6)).stream().filter(each -> !text.contains(each)).toList();
    if (!missing.isEmpty()) {
      throw new IOException("the answer lacks " + missing);
    }
  }

  private static List<String> words(String text) {
    return text.isBlank() ? List.of() : List.of(text.strip().split(" +", -1));
  }
}
