package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.targetapi.request.SingleRequest;
import dev.ordeal.targetapi.yaml.Value;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The key {@code ready} of a target file: a readiness check that replaces the client's own. */
interface ReadyTest {
  CompletionStage<Boolean> ask(HostPort node);

  static ReadyTest read(Value value) {
    String text = value.text();
    if (text.equals("port")) {
      return ReadyTest::accepts;
    }
    if (!text.matches("GET /[!-~]*")) {
      throw value.wrong("expected port, or a request such as GET /health");
    }
    SingleRequest.Request request =
        new SingleRequest.Request("GET", text.substring("GET ".length()), Map.of(), "");
    return node ->
        Probe.ask(() -> {
          SingleRequest.Answer answer = HttpStoreClient.send(node, request);
          if (!answer.isDone()) {
            throw new IOException(text + ": " + HttpStoreClient.error(answer));
          }
          return true;
        });
  }

  static CompletionStage<Boolean> accepts(HostPort node) {
    return Probe.ask(() -> {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(node.host(), node.port()), 1_000);
        return true;
      }
    });
  }
}
