package dev.ordeal.recovery.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.secret.Secrets;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names a call by its first bytes. A name is stored, and so must hold no value: it has only a verb
 * from the lists here, with the table of an SQL statement, the constant parts of an HTTP path, or a
 * method of gRPC. Any other call has an empty name. Thread-safe.
 */
public final class CallNames {
  /** What a call is likely to do. */
  public enum Kind {
    COMMIT("COMMIT|EXEC|COMMITTRANSACTION"),
    BEGIN("BEGIN|START|MULTI|SAVEPOINT|LOCK|WATCH"),
    WRITE(
        "INSERT|UPDATE|DELETE|REPLACE|MERGE|UPSERT|CREATE|TRUNCATE|COPY|CALL|NOTIFY|FINDANDMODIFY"
            + "|POST|PUT|PATCH|[HMP]?SET(?:EX|NX)?|HMSET|ADD|CAS|APPEND|H?DEL|UNLINK|P?EXPIRE(?:AT)?"
            + "|[HZ]?(?:INCR|DECR)(?:BY)?|[LR]PUSH|B?[LR]POP(?:LPUSH)?|B?LMOVE|[LSZ]REM|[SZX]ADD"
            + "|B?ZPOPMIN|XACK|PUBLISH|EVAL(?:SHA)?|FCALL"),
    OTHER(
        "SELECT|SHOW|WITH|ROLLBACK|RELEASE|DISCARD|DEALLOCATE|LISTEN|FIND|AGGREGATE|[HM]?GETS?"
            + "|HMGET|HGETALL|EXISTS|P?TTL|KEYS|SCAN|[LZX]RANGE(?:BYSCORE)?|LLEN|SMEMBERS|SISMEMBER"
            + "|XREAD(?:GROUP)?|P?SUBSCRIBE|PING|AUTH|HELLO|INFO|CLIENT|QUIT");

    private final String verbs;

    Kind(String verbs) {
      this.verbs = verbs;
    }

    /** Returns the kind of a name. */
    public static Kind of(String name) {
      String verb = name.split(" ", 2)[0];
      if (verb.equals("gRPC")) {
        return READING_METHOD.matcher(name).matches() ? OTHER : WRITE;
      }
      return Stream.of(values()).filter(each -> verb.matches(each.verbs)).findFirst().orElse(OTHER);
    }
  }

  /** The name of a call that only asks whether its connection works. */
  static final String PROBE = "PING";

  /** A query of PostgreSQL or MySQL that does nothing, or the ping of MySQL. */
  private static final Pattern EMPTY_QUERY =
      Pattern.compile(
          "(?is)(?:Q\\x00{3}.|.\\x00{3}\\x03(?:\\x00\\x01)?)(?:\\s|;|-- ping|select 1)*+\\x00?|\\x01\\x00{3}\\x0e");

  /** A verb that comes later is more likely part of a value. */
  private static final int VERB_WITHIN = 120;

  private static final int MOST_SEGMENTS = 8;

  private static final Pattern HTTP =
      Pattern.compile(
          "^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|PROPFIND|PROPPATCH|MKCOL|MOVE|COPY|REPORT)"
              + " (?:https?://[^/ ]*+)?/([^ ?#;]*+)");
  private static final Pattern TLS_RECORD = Pattern.compile("^[\\x14-\\x17]\\x03");

  /**
   * The preface of HTTP/2, or the head of a frame: its length, its type, and for data or headers
   * the number of its stream. Any word in such a call belongs to its body.
   */
  private static final Pattern HTTP_2 =
      Pattern.compile(
          "(?s)^(?:PRI \\* HTTP/2|HTTP/2 |\\x00[\\x00-\\x40].(?:[\\x00\\x01].\\x00\\x00.[^\\x00]|[\\x04\\x06\\x08][\\x00\\x01]\\x00\\x00))");

  /** The taps report the path of a request in HTTP/2, whose headers are packed. */
  private static final Pattern GRPC =
      Pattern.compile(
          "HTTP/2 /(?:[a-z][\\w]*+\\.)*+([A-Z][A-Za-z]{0,60}+\\d?/[A-Za-z_]{1,60}+\\d?)");

  private static final Pattern READING_METHOD =
      Pattern.compile("(?i)gRPC \\w++/(?:get|list|search|find|query|read|check|watch).*");

  /** The byte before a statement is often its length, which can look like a letter. */
  private static final Pattern VERB =
      Pattern.compile(
          Stream.of(Kind.values())
              .map(each -> each.verbs)
              .collect(
                  Collectors.joining("|", "(?i)(?:(?<!\\w)|(?<=\\x00\\w))(", ")(?![\\w:.-])")));

  private static final Pattern TABLE =
      Pattern.compile(
          "(?is)^(?:UPDATE|(?:SELECT|DELETE)[^'\\x00]*?\\sFROM|(?:INSERT|REPLACE)[^'\\x00]*?\\sINTO)"
              + "\\s++(?:ONLY\\s++)?(?:[\"`]?\\w++[\"`]?\\.)?[\"`]?([a-z_]{1,40}+\\d?[a-z_]{0,40}+)\\b");
  private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/");

  /** Ids and tokens have digits or many capitals. */
  private static final Pattern PLAIN_SEGMENT =
      Pattern.compile(
          "v?\\d\\.\\d|v\\d|[A-Z]{2,6}|[a-zA-Z_.$][a-z_.-]{0,24}+(?:[A-Z][a-z_.-]{2,16}+){0,3}+");

  private final Set<String> segments = new HashSet<>();
  private boolean isLearning = true;

  /** Has any segment of a path that was not seen so far count as an id. */
  public synchronized void endLearning() {
    isLearning = false;
  }

  /** Returns names that begin with what these have learned, and go on learning. */
  public synchronized CallNames learningAgain() {
    CallNames next = new CallNames();
    next.segments.addAll(segments);
    return next;
  }

  /** Returns whether a call of this name has its effect once more each time that it is sent. */
  public static boolean addsUp(String name) {
    return name.matches(
        "(POST|PATCH|INSERT|COMMIT|EXEC|[HZ]?(INCR|DECR)(BY)?|[LR]PUSH|XADD|PUBLISH|APPEND)( .*)?");
  }

  /** Returns whether a connection may receive updates after a call of this name. */
  static boolean maySubscribe(String name) {
    return mayBlock(name) || name.matches("PING|LISTEN|P?SUBSCRIBE|GET /.*");
  }

  static boolean mayBlock(String name) {
    return name.matches("|gRPC .+|B[LRZ]\\w+|XREAD\\w*");
  }

  /**
   * Returns whether a call of this name may be an SQL statement that was prepared unseen, or that
   * has come in one packet with its {@code BEGIN}.
   */
  public static boolean mayHideStatement(String name) {
    return name.matches("|BEGIN");
  }

  static boolean beginsTransaction(String name) {
    return name.matches("BEGIN|START");
  }

  /** Returns whether a call that is not in plain HTTP may fetch data to keep. */
  static boolean mayFetch(String name) {
    return name.matches("|gRPC .+|SELECT .+|FIND|[HM]?GET|HMGET|HGETALL|SMEMBERS");
  }

  /** Returns whether a call may fetch data from another service than a database. */
  static boolean mayFetchFromService(String name) {
    return isOfHttp(name) || name.matches("|gRPC .+");
  }

  static boolean isHttp(byte[] beginning) {
    return HTTP.matcher(new String(beginning, ISO_8859_1)).find();
  }

  static boolean isOfHttp(String name) {
    return HTTP.matcher(name).find();
  }

  synchronized String of(byte[] beginning) {
    String text = new String(beginning, ISO_8859_1);
    Matcher request = HTTP.matcher(text);
    if (request.find()) {
      return Stream.of(request.group(2).split("/", -1))
          .limit(MOST_SEGMENTS)
          .map(this::segment)
          .collect(Collectors.joining("/", request.group(1) + " /", ""));
    }
    Matcher method = GRPC.matcher(text);
    if (method.matches() && isPublic(method.group(1))) {
      return "gRPC " + method.group(1);
    }
    return TLS_RECORD.matcher(text).find() || HTTP_2.matcher(text).find()
        ? ""
        : statement(COMMENT.matcher(text).replaceAll(" "));
  }

  private String segment(String text) {
    if (isLearning && PLAIN_SEGMENT.matcher(text).matches() && isPublic(text)) {
      segments.add(text);
    }
    return text.isEmpty() || segments.contains(text) ? text : "*";
  }

  private static boolean isPublic(String word) {
    return Secrets.maskedName(word).equals(word);
  }

  private static String statement(String text) {
    if (EMPTY_QUERY.matcher(text).matches()) {
      return PROBE;
    }
    Matcher verb = VERB.matcher(text);
    if (!verb.find() || verb.start() > VERB_WITHIN) {
      return "";
    }
    Matcher table = TABLE.matcher(text.substring(verb.start()));
    return verb.group(1).toUpperCase(Locale.ROOT)
        + Optional.of(table)
            .filter(Matcher::find)
            .map(found -> found.group(1))
            .filter(CallNames::isPublic)
            .map(" "::concat)
            .orElse("");
  }

  /**
   * Returns how a call of this name fails: with status 503 if it is plain HTTP, or else by a reset.
   */
  static CallFault failureOf(String name) {
    return isOfHttp(name) ? CallFault.ANSWER_503 : CallFault.DROP_CALL;
  }
}
