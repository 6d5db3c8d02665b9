package dev.ordeal.benchmarks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Locale;

/** A client of the built-in store, which it asks by HTTP/1.1. */
final class HttpStoreClient implements StoreClient {
  private static final String LENGTH = "content-length:";

  private final Socket socket;
  private final InputStream in;

  /** Connects to a port of this machine. */
  HttpStoreClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream());
  }

  @Override
  public byte[] write(String key, String value) throws IOException {
    return ask("PUT", "/v1/kv/" + key, '"' + value + '"');
  }

  @Override
  public byte[] read(String key) throws IOException {
    return ask("GET", "/v1/kv/" + key, "");
  }

  /**
   * Sends a request, which is all ASCII, and returns the body of the answer.
   *
   * @throws IOException also if the status is not 200
   */
  byte[] ask(String method, String path, String body) throws IOException {
    String head = method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: ";
    socket.getOutputStream().write((head + body.length() + "\r\n\r\n" + body).getBytes(US_ASCII));
    String status = line();
    int length = 0;
    for (String header = line(); !header.isEmpty(); header = line()) {
      if (header.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
        length = Integer.parseInt(header.substring(LENGTH.length()).strip());
      }
    }
    byte[] answer = in.readNBytes(length);
    if (!status.startsWith("HTTP/1.1 200")) {
      throw new IOException(
          "%s %s: %s %s".formatted(method, path, status, new String(answer, US_ASCII)));
    }
    return answer;
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the server has closed the connection");
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
