package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.DamagedValueException;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.targetapi.file.HttpAnswers.Meaning;
import dev.ordeal.targetapi.request.SingleRequest;
import dev.ordeal.targetapi.request.SingleRequest.Answer;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Sends the requests of an {@link HttpApi}, each once and over a connection of its own. */
final class HttpStoreClient extends TemplateClient<AutoCloseable> {
  private static final Duration CONNECT = Duration.ofSeconds(1);

  /** This timeout only frees the thread; the trial gives up on the operation much earlier. */
  private static final Duration ANSWER = Duration.ofMinutes(1);

  private final HttpApi api;
  private final HostPort node;
  private final Supplier<Map<String, Object>> kept;

  private record Reply(Answer answer, Meaning meaning) {}

  HttpStoreClient(HttpApi api, boolean numbers, HostPort node, Supplier<Map<String, Object>> kept) {
    super(numbers);
    this.api = api;
    this.node = node;
    this.kept = kept;
  }

  static Answer send(HostPort node, SingleRequest.Request request) throws IOException {
    return send(node, request, ANSWER);
  }

  static Answer send(HostPort node, SingleRequest.Request request, Duration limit)
      throws IOException {
    return SingleRequest.send(node.host(), node.port(), request, CONNECT, limit);
  }

  static String words(Answer answer) {
    return Exchange.shortened("HTTP " + answer.status() + " " + answer.body());
  }

  /** Describes an answer that no rule of the file expects. */
  static String error(Answer answer) {
    if (answer.status() == 401 || answer.status() == 403) {
      return RefusedLogin.error(words(answer));
    }
    return answer.status() == 503 ? words(answer) : LoginErrors.marked(words(answer));
  }

  @Override
  protected AutoCloseable connect() {
    return () -> {};
  }

  @Override
  void setUp(AutoCloseable none) throws IOException, RefusedException {
    for (HttpApi.Call call : api.setup()) {
      ask(call, Map.of());
    }
  }

  @Override
  protected String read(AutoCloseable none, String key) throws IOException, RefusedException {
    return text(read(key));
  }

  private Reply read(String key) throws IOException, RefusedException {
    return ask(api.calls().get(RegisterCall.READ), Map.of(RegisterCall.KEY, key));
  }

  @Override
  protected String readLocal(AutoCloseable none, String key) throws IOException, RefusedException {
    return text(ask(api.calls().get(RegisterCall.READ_LOCAL), Map.of(RegisterCall.KEY, key)));
  }

  /** Returns the value in the answer to a read; null if there is none. */
  private String text(Reply read) throws IOException {
    if (read.meaning() == Meaning.ABSENT) {
      return null;
    }
    String text = read.answer().body().strip();
    if (api.value().isPresent()) {
      JsonNode value = field(read.answer(), api.value().get());
      if (value.isNull()) {
        return null;
      }
      text = value.isString() ? value.stringValue(null) : value.toString();
    }
    try {
      return api.base64()
          ? new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8)
          : text;
    } catch (IllegalArgumentException e) {
      throw new DamagedValueException(text + ", which is not base64", e);
    }
  }

  private static JsonNode field(Answer answer, String pointer) throws IOException {
    JsonNode field = HttpAnswers.json(answer).at(pointer);
    if (field.isMissingNode()) {
      throw new IOException("the answer has nothing at " + pointer);
    }
    return field;
  }

  @Override
  protected void write(AutoCloseable none, String key, String text)
      throws IOException, RefusedException {
    ask(api.calls().get(RegisterCall.WRITE), values(key, null, text));
  }

  @Override
  protected void deleteKey(AutoCloseable none, String key) throws IOException, RefusedException {
    ask(api.calls().get(RegisterCall.DELETE), Map.of(RegisterCall.KEY, key));
  }

  @Override
  protected boolean compareAndSet(AutoCloseable none, String key, String expected, String text)
      throws IOException, RefusedException {
    HttpApi.Call call = api.calls().get(expected == null ? RegisterCall.CREATE : RegisterCall.CAS);
    Map<String, Object> values = values(key, expected, text);
    if (!call.request().uses(RegisterCall.VERSION)) {
      return ask(call, values).meaning() == Meaning.OK;
    }
    Optional<Object> version = versionWith(key, expected);
    if (version.isEmpty()) {
      return false;
    }
    values.put(RegisterCall.VERSION, version.get());
    if (ask(call, values).meaning() == Meaning.OK) {
      return true;
    }
    // To the checker, a mismatch proves that the value differed. A new version does not prove that.
    if (versionWith(key, expected).isPresent()) {
      throw new RefusedException("refused: another version has the same value");
    }
    return false;
  }

  /** Reads the version of a key; empty if its value is not the expected one. */
  private Optional<Object> versionWith(String key, String expected) throws RefusedException {
    try {
      Reply read = read(key);
      return expected.equals(text(read)) ? Optional.of(version(read.answer())) : Optional.empty();
    } catch (IOException e) {
      throw new RefusedException("cannot read the version: " + e.getMessage());
    }
  }

  private Object version(Answer answer) throws IOException {
    String place = api.version().orElseThrow();
    if (place.startsWith("/")) {
      JsonNode version = field(answer, place);
      return version.isNumber() ? version.numberValue() : version.asString("");
    }
    String header = answer.headers().get(place.toLowerCase(Locale.ROOT));
    if (header == null) {
      throw new IOException("the answer has no header " + place);
    }
    return header;
  }

  private Reply ask(HttpApi.Call call, Map<String, Object> values)
      throws IOException, RefusedException {
    SingleRequest.Request request;
    try {
      Map<String, Object> all = new HashMap<>(kept.get());
      all.putAll(values);
      request = call.request().fill(all);
    } catch (IllegalArgumentException e) {
      throw new RefusedException("not sent: " + e.getMessage());
    }
    // Without the headers, which may hold a password.
    exchange.asked(request.method() + " " + request.path() + " " + request.body());
    Answer answer;
    try {
      answer = send(node, request);
    } catch (ConnectException e) {
      throw new RefusedException("not sent: cannot connect to " + node);
    }
    exchange.answered(words(answer));
    Meaning meaning = call.answers().of(answer);
    return switch (meaning) {
      case OK, ABSENT, MISMATCH -> new Reply(answer, meaning);
      case FAIL ->
          throw new RefusedException(
              answer.status() == 401 ? error(answer) : "refused: " + words(answer));
      case UNKNOWN -> throw new IOException(error(answer));
    };
  }
}
