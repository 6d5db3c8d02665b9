package dev.ordeal.check.anomaly;

import dev.ordeal.check.explain.CallWords;
import dev.ordeal.history.Call;
import dev.ordeal.model.Action;
import java.util.List;

/** Says in half a sentence what a client saw: {@code n5 returned k1 = 33}. */
public final class Observed {
  private static final int VALUE_LENGTH_MAX = 60;

  private Observed() {}

  /** Returns the node that answered, or else the process that asked. */
  public static String who(Call call) {
    return call.node() == null ? "process " + call.process() : CallWords.node(call);
  }

  /** Returns, for example, {@code n5 returned k1 = 33} or {@code n5 replaced k1 = 33 by 34}. */
  static String what(Call call, String noun) {
    String key = call.operation().key();
    return who(call) + " " + deed(call, key == null ? null : named(key), noun);
  }

  /** Returns a key so that it can stand in a sentence: {@code k1}, but {@code key 1}. */
  public static String named(String key) {
    return !key.isEmpty() && Character.isLetter(key.charAt(0)) ? key : "key " + key;
  }

  /** Returns a value as a person writes it, cut where it is long. */
  static String value(Object value) {
    String words = Action.inWords(value);
    return words.length() <= VALUE_LENGTH_MAX
        ? words
        : words.substring(0, VALUE_LENGTH_MAX - 1) + "…";
  }

  /** Returns the object that a call is about: its key, or {@code the register}. */
  public static String object(Call call, String noun) {
    return call.operation().key() == null ? "the " + noun : named(call.operation().key());
  }

  private static String deed(Call call, String key, String noun) {
    String of = key == null ? "" : key + " = ";
    String object = key == null ? "the " + noun : key;
    Object argument = call.operation().value();
    boolean ok = call.outcome() == Call.Outcome.OK;
    String f = call.operation().f();
    if (ok && (f.equals("read") || f.equals("get"))) {
      String verb = call.node() == null ? "read " : "returned ";
      return call.result() == null
          ? "found " + object + " empty"
          : verb + of + value(call.result());
    }
    if (f.equals("cas") && argument instanceof List<?> pair && pair.size() == 2) {
      return ok
          ? "replaced " + of + value(pair.get(0)) + " by " + value(pair.get(1))
          : "refused to replace " + of + value(pair.get(0)) + " by " + value(pair.get(1));
    }
    if (ok && CallWords.takes(f)) {
      String verb = f.equals("pop") ? "popped " : "dequeued ";
      return call.result() == null
          ? "found " + object + " empty"
          : verb + value(call.result()) + " from " + object;
    }
    if (ok && f.equals("contains") && call.result() instanceof Boolean there) {
      return "said that "
          + object
          + (there ? " contains " : " does not contain ")
          + value(argument);
    }
    return (ok ? "completed " : "refused ")
        + CallWords.operation(call)
        + (key == null ? "" : " on " + key);
  }
}
