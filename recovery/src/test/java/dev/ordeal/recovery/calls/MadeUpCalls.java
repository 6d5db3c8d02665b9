package dev.ordeal.recovery.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.environments.CallTaps;
import java.util.Optional;

/** Tells a {@link RecordedRun} of requests and calls, as the taps of a stack do. */
record MadeUpCalls(RecordedRun run) {
  private record To(String service, int port) implements CallTaps.Handle {
    @Override
    public boolean isFirst() {
      return false;
    }

    @Override
    public void detachClient() {}

    @Override
    public void end() {}
  }

  static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  static byte[] http(int status, String body) {
    return bytes(
        "HTTP/1.1 %s OK\r\nContent-Length: %s\r\n\r\n%s".formatted(status, body.length(), body));
  }

  /** Begins a request to the service web. */
  CallTaps.Observer request(String line) {
    byte[] request = bytes(line + " HTTP/1.1\r\n\r\n");
    CallTaps.Observer exchange = run.heard(new To("web", 80), Optional.empty(), request).observer();
    exchange.sent(request);
    return exchange;
  }

  /** Has web get a request, make these calls to db, and answer. */
  MadeUpCalls exchange(String line, int status, String body, String... calls) {
    CallTaps.Observer exchange = request(line);
    for (String each : calls) {
      call("web", each);
    }
    exchange.answered(http(status, body));
    return this;
  }

  MadeUpCalls call(String caller, String text) {
    run.heard(new To("db", 5432), Optional.of(caller), bytes(text))
        .observer()
        .answered(new byte[0]);
    return this;
  }
}
