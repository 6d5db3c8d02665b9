package dev.ordeal.junit.world;

import dev.ordeal.report.secret.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Puts the last request of a connection into words, if it is one of PostgreSQL, MySQL, Redis, Kafka
 * or HTTP/1. Texts in SQL, the values of Redis and the query of a URL are left out, since any of
 * them may be secret.
 */
final class RequestText {
  private static final int LENGTH_MAX = 200;
  private static final Pattern HTTP =
      Pattern.compile("([A-Z]{3,9} )(?:\\w+://[^/ ]*)?(/[^?; ]*)\\S* HTTP/1");
  private static final Pattern REDIS =
      Pattern.compile("\\*\\d+\r\n\\$\\d+\r\n([\\w.]+)\r\n(?:\\$\\d+\r\n([ -~]+)\r\n)?");
  private static final Pattern REDIS_WITHOUT_KEY = Pattern.compile("(?i)AUTH|ECHO|PING|EVAL(_RO)?");

  /** The length of a first message, and then a request for encryption or protocol 3. */
  private static final Pattern POSTGRES =
      Pattern.compile("(?s)\\x00\\x00..(\\x04\\xd2\\x16|\\x00\\x03\\x00.[a-zA-Z])");

  /** The answer to the server's greeting: packet 1, with flags, a size, a charset and zeros. */
  private static final Pattern MYSQL = Pattern.compile("(?s)..\\x00\\x01.{9}\\x00{19}");

  /** Clients begin with ApiVersions. */
  private static final Pattern KAFKA = Pattern.compile("(?s)\\x00\\x00..\\x00\\x12\\x00");

  private static final List<String> KAFKA_REQUESTS =
      List.of(
          """
          Produce Fetch ListOffsets Metadata LeaderAndIsr StopReplica UpdateMetadata ControlledShutdown
          OffsetCommit OffsetFetch FindCoordinator JoinGroup Heartbeat LeaveGroup SyncGroup DescribeGroups
          ListGroups SaslHandshake ApiVersions CreateTopics DeleteTopics DeleteRecords InitProducerId
          OffsetForLeaderEpoch AddPartitionsToTxn AddOffsetsToTxn EndTxn WriteTxnMarkers TxnOffsetCommit\
          """
              .split("\\s", -1));

  private RequestText() {}

  /** Takes the requests of a connection, each of which may be cut short. */
  static Optional<String> ofLast(List<byte[]> sent) {
    List<String> requests =
        sent.stream().map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1)).toList();
    return (requests.isEmpty() ? Optional.<String>empty() : decoded(requests))
        .map(text -> new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
        .map(text ->
            Secrets.masked(Secrets.masked(text).replaceAll("[\\s\\p{Cntrl}]+", " ").strip()))
        .filter(text -> !text.isEmpty())
        .map(text -> text.length() > LENGTH_MAX ? text.substring(0, LENGTH_MAX) + "…" : text);
  }

  private static Optional<String> decoded(List<String> requests) {
    String first = requests.get(0);
    String last = requests.get(requests.size() - 1);
    if (POSTGRES.matcher(first).lookingAt()) {
      return Optional.of(postgres(requests));
    }
    if (MYSQL.matcher(first).lookingAt()) {
      return mysql(last);
    }
    if (KAFKA.matcher(first).lookingAt() && last.length() > 5 && last.charAt(4) == 0) {
      int key = last.charAt(5);
      return Optional.of(
          "Kafka's " + (key < KAFKA_REQUESTS.size() ? KAFKA_REQUESTS.get(key) : "request " + key));
    }
    Matcher http = HTTP.matcher(last);
    if (http.lookingAt()) {
      return Optional.of(http.group(1) + http.group(2));
    }
    return REDIS.matcher(first).lookingAt()
        ? Optional.of(
            REDIS.matcher(last).results().map(RequestText::redis).collect(Collectors.joining("; ")))
        : Optional.empty();
  }

  private static String redis(MatchResult command) {
    return command.group(2) == null || REDIS_WITHOUT_KEY.matcher(command.group(1)).matches()
        ? command.group(1)
        : command.group(1) + " " + command.group(2);
  }

  /** A Bind names a statement that a Parse has prepared, perhaps in an earlier request. */
  private static String postgres(List<String> requests) {
    Map<String, String> prepared = new HashMap<>();
    Set<String> statements = new LinkedHashSet<>();
    for (String request : requests) {
      statements.clear();
      for (int at = 0; at + 5 < request.length() && Character.isLetter(request.charAt(at)); ) {
        String[] fields = (request.substring(at + 5) + "\0").split("\0", 3);
        switch (request.charAt(at)) {
          case 'Q' -> statements.add(fields[0]);
          case 'P' -> {
            prepared.put(fields[0], fields[1]);
            statements.add(fields[1]);
          }
          case 'B' -> statements.add(prepared.getOrDefault(fields[1], "a prepared statement"));
          default -> {}
        }
        long length =
            request
                .substring(at + 1, at + 5)
                .chars()
                .asLongStream()
                .reduce(0, (sum, each) -> sum << 8 | each);
        at = (int) Math.min(request.length(), at + 1 + length);
      }
    }
    return statements.stream()
        .map(sql -> withoutTexts(sql, "'|\\$(?:[A-Za-z_]\\w*)?\\$"))
        .collect(Collectors.joining("; "));
  }

  /** A command is packet 0; it begins with 3 for a query, 22 to prepare and 23 to execute. */
  private static Optional<String> mysql(String request) {
    if (request.length() < 5 || request.charAt(3) != 0) {
      return Optional.empty();
    }
    int length = request.charAt(0) | request.charAt(1) << 8 | request.charAt(2) << 16;
    return switch (request.charAt(4)) {
      case 3, 22 ->
          Optional.of(
              withoutTexts(request.substring(4, Math.min(request.length(), 4 + length)), "['\"]"));
      case 23 -> Optional.of("a prepared statement");
      default -> Optional.empty();
    };
  }

  /**
   * Drops comments too. What a backslash means depends on the server, so all after one is dropped.
   */
  private static String withoutTexts(String sql, String quotes) {
    return Pattern.compile("(?s)--[^\n]*|/\\*.*?\\*/|(" + quotes + ")(?:[^\\\\]*?\\1|.*)")
        .matcher(sql)
        .replaceAll(found -> found.group(1) == null ? " " : "?");
  }
}
