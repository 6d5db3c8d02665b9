package dev.ordeal.targetapi.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class SingleRequestTests {
  @Test
  void skips_interim_answers_with_their_headers() throws Exception {
    String answers =
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nETag: old\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n7";
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      URI uri = URI.create("http://127.0.0.1:" + server.getLocalPort());
      FutureTask<SingleRequest.Answer> answer =
          new FutureTask<>(
              () -> SingleRequest.get(uri, Duration.ofSeconds(20), Duration.ofSeconds(20)));
      new Thread(answer).start();
      try (Socket socket = server.accept()) {
        socket.getOutputStream().write(answers.getBytes(StandardCharsets.UTF_8));

        assertThat(answer.get())
            .isEqualTo(new SingleRequest.Answer(200, Map.of("content-length", "1"), "7"));
      }
    }
  }
}
