package dev.ordeal.check.register;

import dev.ordeal.check.calls.EventRanks;
import dev.ordeal.check.calls.ValueIndex;
import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import dev.ordeal.history.Values;
import dev.ordeal.model.Action;
import dev.ordeal.model.CasRegister;
import dev.ordeal.model.Model;
import dev.ordeal.model.Register;
import java.util.Arrays;
import java.util.List;

/**
 * The calls on one register as arrays: for each call the value that it reads and the value that it
 * writes, and the ranks of its invocation and return.
 *
 * <p>The monitor does not apply if two calls write the same value; see {@link #objection}.
 */
public final class RegisterCalls {
  /** Stands for no value and for no call. */
  static final int NONE = EventRanks.NONE;

  /** The number of the initial value, which usually is nothing. */
  static final int INITIAL = 0;

  /** The rank of the return of a call that never returned. */
  static final int NEVER = EventRanks.NEVER;

  /** The calls that can have an effect or observed something, in order of invocation. */
  public final Calls calls;

  /** For each call the number of the value that it reads, or {@link #NONE}. */
  final int[] reads;

  /** For each call the number of the value that it writes, or {@link #NONE}. */
  final int[] writes;

  /**
   * For each failed cas the number of the value that it expected and did not find, else {@link
   * #NONE}.
   */
  final int[] excludes;

  /** For each call the rank of its invocation. */
  final int[] invoked;

  /** For each call the rank of its return, or {@link #NEVER}. */
  final int[] returned;

  /** For each rank the call that is invoked or returns there. Rank 0 is unused. */
  final int[] callAt;

  private static final int UNKNOWN = -1;
  private static final int READ = 0;
  private static final int WRITE = 1;
  private static final int DELETE = 2;
  private static final int CAS = 3;

  private final Model<?> model;
  private final Calls judged;
  private final EventRanks ranks;
  private final ValueIndex values;
  private int[] writer = new int[16];

  /** The indexes of the calls to keep. */
  private final int[] kept;

  private int count;
  private boolean failedCas;
  private String objection;

  /**
   * Converts the calls.
   *
   * @throws IllegalArgumentException if the model does not support an operation
   */
  public RegisterCalls(Model<?> model, List<Call> calls) {
    this.model = model;
    judged = Calls.of(calls);
    reads = new int[judged.size()];
    writes = new int[judged.size()];
    excludes = new int[judged.size()];
    Arrays.fill(excludes, NONE);
    kept = new int[judged.size()];
    values = new ValueIndex(judged);
    int initial = judged.values().find(model.initial());
    number(Math.max(initial, Values.NOTHING));
    if (initial < 0) {
      objection = "no operation found or wrote what the register held at first";
    }
    if (!(model instanceof CasRegister) && !(model instanceof Register)) {
      objection = "there is none for the model " + model.name();
    }
    int[] functions = objection == null ? functions() : new int[0];
    for (int i = 0; i < judged.size() && objection == null; i++) {
      add(i, functions[judged.f(i)]);
    }
    boolean all = count == judged.size() && objection == null;
    this.calls =
        all ? judged : judged.select(objection == null ? Arrays.copyOf(kept, count) : new int[0]);
    ranks = new EventRanks(this.calls);
    invoked = ranks.invoked;
    returned = ranks.returned;
    callAt = ranks.callAt;
  }

  private int[] functions() {
    int[] functions = new int[judged.functions()];
    for (int f = 1; f < functions.length; f++) {
      functions[f] =
          switch (judged.function(f)) {
            case "read" -> READ;
            case "write" -> WRITE;
            case "delete" -> DELETE;
            case "cas" -> model instanceof CasRegister ? CAS : UNKNOWN;
            default -> UNKNOWN;
          };
    }
    return functions;
  }

  private void add(int call, int function) {
    Call.Outcome outcome = judged.outcome(call);
    boolean known = outcome == Call.Outcome.OK;
    int argument = judged.argument(call);
    boolean usual = function != UNKNOWN;
    if (function == CAS) {
      usual = judged.values().isPair(argument) && (!known || !isFalse(judged.result(call)));
    }
    if (!usual) {
      // Throws an exception with a better message.
      model.action(judged.get(call));
      throw new IllegalArgumentException(
          "a register has no " + judged.function(judged.f(call)) + " such as " + judged.get(call));
    }
    if (outcome == Call.Outcome.FAIL) {
      addFailed(call, function);
      return;
    }
    int found = NONE;
    int left = NONE;
    switch (function) {
      case READ -> found = known ? number(judged.result(call)) : NONE;
      case WRITE -> left = number(argument);
      case DELETE -> left = number(Values.NOTHING);
      default -> {
        found = number(judged.values().first(argument));
        left = number(judged.values().second(argument));
        left = left == found ? NONE : left;
      }
    }
    if (left == NONE && !known) {
      return;
    }
    reads[count] = found;
    writes[count] = left;
    if (left != NONE) {
      recordWriter(left);
    }
    kept[count++] = call;
  }

  private void addFailed(int call, int function) {
    if (function != CAS) {
      objection = "failed operations other than cas are observed";
      return;
    }
    reads[count] = NONE;
    writes[count] = NONE;
    excludes[count] = number(judged.values().first(judged.argument(call)));
    failedCas = true;
    kept[count++] = call;
  }

  private boolean isFalse(int value) {
    return !judged.values().isWhole(value) && Boolean.FALSE.equals(judged.values().value(value));
  }

  private void recordWriter(int value) {
    if (value == INITIAL) {
      objection = "the register is made to hold again what it did at first";
    } else if (writer[value] != NONE) {
      objection = Action.inWords(value(value)) + " is written more than once";
    } else {
      writer[value] = count;
    }
  }

  private int number(int value) {
    int before = values.size();
    int number = values.numberOf(value);
    if (number == before) {
      if (number == writer.length) {
        writer = Arrays.copyOf(writer, 2 * number);
      }
      writer[number] = NONE;
    }
    return number;
  }

  /** Returns why the monitor does not apply, or null if it does. */
  public String objection() {
    return objection;
  }

  /** Returns whether any failed cas counts as an observation. */
  boolean anyFailedCas() {
    return failedCas;
  }

  /** Returns the number of values, including the initial one. */
  int valueCount() {
    return values.size();
  }

  /** Returns the value with that number. */
  Object value(int number) {
    return judged.values().value(values.value(number));
  }

  /** Returns the only call that writes the value, or {@link #NONE}. */
  int writer(int value) {
    return writer[value];
  }

  /** Returns which call reads and writes which value. */
  ReadMapping mapping() {
    return new ReadMapping(reads, writes, ranks, writer, values.size());
  }

  /** Returns the last rank plus 1. */
  int end() {
    return ranks.end();
  }

  /** Returns the number of calls invoked before the event of that rank. */
  int invokedBefore(int rank) {
    return ranks.invokedBefore(rank);
  }
}
