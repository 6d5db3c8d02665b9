package dev.ordeal.target.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.HostPort;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A watch through the JSON gateway. With HTTP/1.0, its answer is a plain series of lines. */
final class WatchStream implements AutoCloseable {
  private static final int CONNECT_MILLIS = 1_000;

  private final JsonMapper json = JsonMapper.builderWithJackson2Defaults().build();
  private final Socket socket = new Socket();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final InputStream in;

  /** Watches the changes after a revision. */
  WatchStream(HostPort node, String key, long after) throws IOException {
    String body =
        "{\"create_request\": {\"key\": \"%s\", \"start_revision\": %s}}"
            .formatted(EtcdClient.base64(key), after + 1);
    try {
      socket.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_MILLIS);
      socket
          .getOutputStream()
          .write(
              "POST /v3/watch HTTP/1.0\r\nHost: %s\r\nContent-Length: %s\r\n\r\n%s"
                  .formatted(node, body.length(), body)
                  .getBytes(UTF_8));
      in = new BufferedInputStream(socket.getInputStream());
      if (next(CONNECT_MILLIS).filter(first -> first.path("created").asBoolean(false)).isEmpty()) {
        throw new IOException("the watch was not created");
      }
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Returns the next message, unless the node is silent for so long. */
  Optional<JsonNode> next(int millis) throws IOException {
    socket.setSoTimeout(millis);
    try {
      for (int each = in.read(); each >= 0; each = in.read()) {
        line.write(each);
        if (each == '\n') {
          String text = line.toString(UTF_8).strip();
          line.reset();
          if (text.startsWith("{")) {
            return Optional.of(result(text));
          }
        }
      }
    } catch (SocketTimeoutException silent) {
      return Optional.empty();
    }
    throw new EOFException("the node has ended the watch");
  }

  private JsonNode result(String text) throws IOException {
    JsonNode result;
    try {
      result = json.readTree(text).path("result");
    } catch (JacksonException e) {
      throw new IOException(text, e);
    }
    if (result.isMissingNode()) {
      throw new IOException(text);
    }
    return result;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
