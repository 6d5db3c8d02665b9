package dev.ordeal.report.search;

import java.time.Duration;
import java.util.Locale;

/** The ways in which a call between two services is broken. */
public enum CallFault {
  DROP_CALL("never arrives", Moment.AT_CALL, "the connection from %s to %s was reset at %s"),
  DROP_REPLY(
      "reply is lost",
      Moment.AT_REPLY,
      "the connection from %s to %s was reset before the reply to %s arrived"),
  HOLD_REPLY("reply is held", Moment.FROM_REPLY_ON, "%s got no reply from %s for %s"),
  ANSWER_503(
      "gets 503",
      Moment.AT_CALL,
      "%s got a page with status 503 in place of the reply of %s to %s"),
  ANSWER_429(
      "gets 429",
      Moment.AT_CALL,
      "%s got status 429 with Retry-After in place of the reply of %s to %s"),
  KILL_CALLER(
      "caller dies",
      Moment.AFTER_CALL,
      "%s was killed and started again, just after %s had got %s"),
  /** It gets 503 if it is in plain HTTP, and otherwise never arrives. */
  KEEP_FAILING(
      "keeps failing", Moment.AT_CALL, "each call from %s to %s failed for 5 s, from %s on"),
  DROP_PUSH(
      "push is lost",
      Moment.AT_REPLY,
      "the connection from %s to %s was reset when %2$s pushed an update"),
  DELAY_PUSH("push is late", Moment.AT_REPLY, "what %2$s pushed to %1$s was held back for 2 s");

  /** How long a call {@linkplain #KEEP_FAILING keeps failing}. */
  public static final Duration FAILING = Duration.ofSeconds(5);

  /** How long a push is {@linkplain #DELAY_PUSH held back}. */
  public static final Duration DELAY = Duration.ofSeconds(2);

  /** When the fault acts on its call. */
  public enum Moment {
    AT_CALL,
    AT_REPLY,
    /** It lasts until the caller gives up, or Ordeal ends it. */
    FROM_REPLY_ON,
    /** The call takes effect, and no later one of its caller does. */
    AFTER_CALL
  }

  private final String heading;
  private final Moment moment;
  private final String sentence;

  CallFault(String heading, Moment moment, String sentence) {
    this.heading = heading;
    this.moment = moment;
    this.sentence = sentence;
  }

  /** Returns the heading of its column. */
  public String heading() {
    return heading;
  }

  public Moment moment() {
    return moment;
  }

  public boolean isLasting() {
    return moment == Moment.FROM_REPLY_ON;
  }

  /** Returns whether it is an answer of HTTP/1, which no other call can get. */
  public boolean isErrorAnswer() {
    return this == ANSWER_503 || this == ANSWER_429;
  }

  /** Says what it has done to a call. */
  public String describe(String caller, String dependency, String call) {
    return sentence.formatted(caller, dependency, call);
  }

  /** Returns its word in a scenario, and for {@code calls.pl}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
