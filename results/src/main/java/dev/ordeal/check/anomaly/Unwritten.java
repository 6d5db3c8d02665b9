package dev.ordeal.check.anomaly;

import dev.ordeal.check.anomaly.Anomaly.Involved;
import dev.ordeal.check.explain.CallWords;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import java.util.List;

/** Names the anomaly that a client saw a value which no operation can have written by then. */
final class Unwritten {
  private Unwritten() {}

  /**
   * Names it.
   *
   * @param failed the failed writes of the value that began before the wrong call returned
   * @param later the first write of the value that began after it, or null
   */
  static Anomaly of(Wrong wrong, Insertion insertion, Object value, List<Call> failed, Call later) {
    Involved read = new Involved("wrong", wrong.call());
    String observed = wrong.observed();
    String words = Observed.value(value);
    if (!failed.isEmpty()) {
      Call write = failed.get(0);
      String failure =
          failed.size() == 1
              ? CallWords.operation(write) + " was reported as failed " + where(write)
              : "all "
                  + failed.size()
                  + " attempts at "
                  + insertion.gerund
                  + " "
                  + words
                  + " failed";
      return Anomaly.of(
          "failed " + insertion.verb + " took effect",
          observed + ", but " + failure,
          read,
          new Involved("failed", write));
    }
    if (later != null) {
      return Anomaly.of(
          "read from the future",
          observed
              + ", "
              + Phrases.before(wrong.call(), later)
              + " "
              + words
              + " was "
              + insertion.participle,
          read,
          new Involved("later " + insertion.verb, later));
    }
    return Anomaly.of(
        insertion.noun + " never " + insertion.participle,
        observed + ", but " + words + " was never " + insertion.participle,
        read);
  }

  private static String where(Call write) {
    return (write.node() == null ? "" : "by " + CallWords.node(write) + " ") + Phrases.at(write);
  }
}
