package dev.ordeal.check.explain;

import dev.ordeal.history.Call;
import dev.ordeal.model.Action;
import java.util.List;

/**
 * Names calls in sentences: what was asked and answered, by which process, when and on which node.
 */
public final class CallWords {
  private CallWords() {}

  /** Returns, for example, {@code process 12 read 3}. */
  public static String clause(Call call) {
    String verb =
        switch (call.outcome()) {
          case FAIL -> " failed to ";
          case OK -> isRead(call) ? " " : " did ";
          case INFO, OPEN -> " may have done ";
        };
    return "process " + call.process() + verb + operation(call);
  }

  /**
   * Returns the beginning of a sentence about a call: {@code Key k7: process 12 read 3 (4.120–4.133
   * s, n2)}.
   *
   * @param key its key, or null
   */
  public static String subject(Object key, Call call) {
    return (key == null
            ? ""
            : "Key " + key.toString().replace("\n", "\\n").replace("\r", "\\r") + ": ")
        + clause(call)
        + " ("
        + times(call)
        + ")";
  }

  /** Returns, for example, {@code write 5 (process 4, 3.892–3.900 s, n2)}. */
  public static String nounWithTimes(Call call) {
    String failed = call.outcome() == Call.Outcome.FAIL ? "failed " : "";
    return failed + operation(call) + " (process " + call.process() + ", " + times(call) + ")";
  }

  /**
   * Returns, for example, {@code 4.120–4.133 s, n2} or {@code from 4.120 s, outcome unknown, n2}.
   */
  public static String times(Call call) {
    String node = call.node() == null ? "" : ", " + node(call);
    return (call.indeterminate() ? "from " + begin(call) + ", outcome unknown" : span(call)) + node;
  }

  /** Returns the name of a call's node in one line, since a CI service obeys certain lines. */
  public static String node(Call call) {
    return call.node().replace("\n", "\\n").replace("\r", "\\r");
  }

  private static String begin(Call call) {
    return Phrases.timed(call)
        ? Phrases.seconds(call.callTime())
        : "event " + Phrases.number(call.callIndex());
  }

  private static String span(Call call) {
    if (!Phrases.timed(call)) {
      return "events "
          + Phrases.number(call.callIndex())
          + "–"
          + Phrases.number(call.returnIndex());
    }
    String begin = Phrases.seconds(call.callTime());
    return begin.substring(0, begin.indexOf(' ')) + "–" + Phrases.seconds(call.returnTime());
  }

  private static boolean isRead(Call call) {
    return call.operation().f().equals("read");
  }

  /** Returns whether the function takes elements out. */
  public static boolean takes(String f) {
    return f.equals("dequeue") || f.equals("pop");
  }

  /** Returns, for example, {@code write 5}, {@code read 3} or {@code cas 1→2}. */
  public static String operation(Call call) {
    String f = call.operation().f();
    Object argument = call.operation().value();
    if (isRead(call)) {
      return call.outcome() == Call.Outcome.OK ? f + " " + Action.inWords(call.result()) : f;
    }
    if (f.equals("cas") && argument instanceof List<?> pair && pair.size() == 2) {
      return f + " " + Action.inWords(pair.get(0)) + "→" + Action.inWords(pair.get(1));
    }
    if (call.outcome() == Call.Outcome.OK && (takes(f) || f.equals("get"))) {
      return f + " " + Action.inWords(call.result());
    }
    boolean answered =
        call.outcome() == Call.Outcome.OK
            && call.result() != null
            && !call.result().equals(argument);
    return f
        + (argument == null ? "" : " " + Action.inWords(argument))
        + (answered ? " with the result " + Action.inWords(call.result()) : "");
  }
}
