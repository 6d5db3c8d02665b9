package dev.ordeal.node.server;

import dev.ordeal.node.json.JsonException;
import dev.ordeal.node.json.JsonReader;
import dev.ordeal.node.paxos.ReadMode;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.paxos.RingMembers;
import dev.ordeal.node.store.Change;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.RequestId;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A parsed HTTP request of a client.
 *
 * @param timeoutMillis the timeout that the client asked for, if any
 */
record KeyValueRequest(Request request, Optional<Integer> timeoutMillis) {

  /** The path of all keys. */
  static final String PATH = "/v1/kv/";

  /** The path that opens a session. */
  static final String SESSIONS = "/v1/sessions";

  /** The path of transactions. */
  static final String TRANSACTIONS = "/v1/transactions";

  /** The path that changes the members of the ring. */
  static final String RING = "/v1/ring";

  /** Longer keys are refused. */
  static final int KEY_BYTES_MAX = 512;

  /** Larger values would not fit into the messages between nodes. */
  static final int BODY_BYTES_MAX = Change.VALUE_LENGTH_MAX;

  /** Longer timeouts are refused. */
  static final int TIMEOUT_MILLIS_MAX = 600_000;

  private static final String READ = "read=";
  private static final String SESSION_KEY = "";

  /**
   * Parses a request.
   *
   * @param usual how reads are served that do not choose a way themselves
   * @throws BadRequestException if it is malformed
   */
  static KeyValueRequest parse(HttpCall http, ReadMode usual) throws BadRequestException {
    if (isForSession(http)) {
      return openSession(http);
    }
    if (isForRing(http)) {
      return changeRing(http);
    }
    if (isTransaction(http)) {
      return transaction(http, usual);
    }
    byte[] body = http.body();
    String path = http.uri().getRawPath().substring(PATH.length());
    int slash = path.indexOf('/');
    boolean isChange = http.method().equals("POST") && slash >= 0;
    String key = key(isChange ? path.substring(0, slash) : path);
    Op op =
        switch (http.method()) {
          case "GET" -> new Op.Read(key);
          case "PUT" -> new Op.Write(key, OperationReader.value("body", json(body)));
          case "DELETE" -> new Op.Delete(key);
          case "POST" ->
              OperationReader.change(
                      "body",
                      key,
                      isChange ? path.substring(slash + 1) : "",
                      body.length == 0 ? null : json(body))
                  .orElseThrow(KeyValueRequest::unknownMethod);
          default -> throw unknownMethod();
        };
    return withOptions(op, http, usual);
  }

  /** Adds what the client says in the headers and in the query. */
  private static KeyValueRequest withOptions(Op op, HttpCall http, ReadMode usual)
      throws BadRequestException {
    Command command = new Command(id(op, http.header()), op);
    return new KeyValueRequest(
        new Request(command, readMode(http.uri().getRawQuery(), usual)), timeout(http.header()));
  }

  /** Whether a path belongs to the interface for clients. */
  static boolean isForClients(HttpCall http) {
    return http.uri().getRawPath().startsWith(PATH)
        || isForSession(http)
        || isForRing(http)
        || isTransaction(http);
  }

  private static boolean isTransaction(HttpCall http) {
    return http.uri().getRawPath().equals(TRANSACTIONS);
  }

  private static KeyValueRequest transaction(HttpCall http, ReadMode usual)
      throws BadRequestException {
    if (!http.method().equals("POST")) {
      throw new BadRequestException("expected POST " + TRANSACTIONS);
    }
    return withOptions(OperationReader.transaction(json(http.body())), http, usual);
  }

  private static boolean isForRing(HttpCall http) {
    return http.uri().getRawPath().equals(RING);
  }

  private static KeyValueRequest changeRing(HttpCall http) throws BadRequestException {
    if (!http.method().equals("PUT")) {
      throw new BadRequestException("expected PUT " + RING);
    }
    List<String> members = new ArrayList<>();
    if (json(http.body()) instanceof List<?> names) {
      names.stream().map(Object::toString).forEach(members::add);
    }
    if (members.isEmpty() || members.stream().distinct().count() != members.size()) {
      throw new BadRequestException("body: expected a list of nodes, each of them once");
    }
    Op change = RingMembers.change(members);
    Command command = new Command(id(change, http.header()), change);
    return new KeyValueRequest(new Request(command, ReadMode.INDEX), timeout(http.header()));
  }

  /** The members that the request gives to the ring; empty for all other requests. */
  List<String> ringMembers() {
    return request.command().op() instanceof Op.Write write && write.key().equals(SESSION_KEY)
        ? RingMembers.of(write.value())
        : List.of();
  }

  private static boolean isForSession(HttpCall http) {
    return http.uri().getRawPath().equals(SESSIONS);
  }

  /**
   * A session is numbered by the slot of an entry in the log. So a read does, of a key that no
   * client can use. All sessions have the same key, and with it the same log.
   */
  private static KeyValueRequest openSession(HttpCall http) throws BadRequestException {
    if (!http.method().equals("POST")) {
      throw new BadRequestException("expected POST " + SESSIONS);
    }
    Command command = Command.of(new Op.Read(SESSION_KEY));
    return new KeyValueRequest(new Request(command, ReadMode.LOG), timeout(http.header()));
  }

  /** Whether the request opens a session. */
  boolean opensSession() {
    return request.command().op().kind() == Op.Kind.READ
        && request.command().op().key().equals(SESSION_KEY);
  }

  /** Decodes a key from the last segment of a path. */
  static String key(String raw) throws BadRequestException {
    if (raw.isEmpty() || raw.indexOf('/') >= 0) {
      throw new BadRequestException("key: expected one path segment, with / written as %2F");
    }
    String key;
    try {
      // The decoder is for forms, where + means a space; in a path it is a plus.
      key = URLDecoder.decode(raw.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new BadRequestException("key: malformed percent escape");
    }
    checkKey("key", key);
    return key;
  }

  /** Refuses a key that no client can use. */
  static void checkKey(String what, String key) throws BadRequestException {
    if (key.indexOf('\uFFFD') >= 0) {
      throw new BadRequestException(what + ": expected UTF-8");
    }
    int bytes = key.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > KEY_BYTES_MAX) {
      throw new BadRequestException(what + ": expected 1 to " + KEY_BYTES_MAX + " bytes");
    }
  }

  /** Parses the body of a request. */
  static Object json(byte[] body) throws BadRequestException {
    try {
      return JsonReader.read(body);
    } catch (JsonException e) {
      throw new BadRequestException("body: " + e.getMessage());
    }
  }

  private static BadRequestException unknownMethod() {
    return new BadRequestException(
        "expected GET, PUT or DELETE %s{key} or POST %s{key}/CHANGE, with one of %s"
            .formatted(PATH, PATH, OperationReader.names()));
  }

  private static ReadMode readMode(String query, ReadMode usual) throws BadRequestException {
    if (query == null) {
      return usual;
    }
    return Optional.of(query)
        .filter(each -> each.startsWith(READ))
        .flatMap(each -> ReadMode.of(each.substring(READ.length())))
        .orElseThrow(() ->
            new BadRequestException(
                "query: expected read= and one of %s, found %s"
                    .formatted(ReadMode.codes(), query)));
  }

  /** Reads need no id, because they can always be repeated. */
  private static Optional<RequestId> id(Op op, UnaryOperator<String> header)
      throws BadRequestException {
    String client = header.apply("Ordeal-Client");
    String session = header.apply("Ordeal-Session");
    String number = header.apply("Ordeal-Request");
    if (client != null && session != null) {
      throw new BadRequestException("Ordeal-Client and Ordeal-Session: expected only one of them");
    }
    if ((client == null && session == null) != (number == null)) {
      throw new BadRequestException(
          (session == null ? "Ordeal-Client" : "Ordeal-Session")
              + " and Ordeal-Request: expected both or neither");
    }
    if (number == null || op.isRead()) {
      return Optional.empty();
    }
    long request = number("Ordeal-Request", number, 0, Long.MAX_VALUE);
    if (session != null) {
      long opened = number("Ordeal-Session", session, 1, RequestId.SESSION_MAX);
      return Optional.of(RequestId.ofSession(opened, request));
    }
    if (client.isEmpty() || client.length() > KEY_BYTES_MAX) {
      throw new BadRequestException(
          "Ordeal-Client: expected 1 to " + KEY_BYTES_MAX + " characters");
    }
    return Optional.of(idOfClient(client, request));
  }

  /** A name that begins like that of a session gets the prefix again, which no session has. */
  static RequestId idOfClient(String client, long number) {
    String prefix = client.startsWith(RequestId.SESSION_PREFIX) ? RequestId.SESSION_PREFIX : "";
    return new RequestId(prefix + client, number);
  }

  private static Optional<Integer> timeout(UnaryOperator<String> header)
      throws BadRequestException {
    String millis = header.apply("Ordeal-Deadline-Millis");
    return millis == null
        ? Optional.empty()
        : Optional.of((int) number("Ordeal-Deadline-Millis", millis, 1, TIMEOUT_MILLIS_MAX));
  }

  private static long number(String what, String text, long min, long max)
      throws BadRequestException {
    try {
      long number = Long.parseLong(text.trim());
      if (number >= min && number <= max) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw new BadRequestException(
        what + ": expected a whole number from " + min + " to " + max + ", found " + text);
  }
}
