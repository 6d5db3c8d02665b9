package dev.ordeal.check.invariant;

import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.anomaly.Anomaly.Involved;
import dev.ordeal.check.anomaly.Observed;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import dev.ordeal.history.Operation;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The final reads of a counter return its sum. Each {@code final-read} must be the sum of all
 * {@code add}s acknowledged before it and of any of those whose outcome is unknown. Other reads may
 * be stale. A {@code read} that its file marks as final is a final read too.
 */
final class FinalSums implements Invariant<FinalSums.Sums> {
  private static final long MOST_SUMS = 1L << 26;

  /**
   * What was added to a counter and read in the end.
   *
   * @param adds all that did not fail
   * @param reads the final reads that succeeded
   */
  record Sums(List<Call> adds, List<Call> reads) {}

  /**
   * What was added before a read.
   *
   * @param sure the sum of what was acknowledged before it
   * @param unknown further adds that may have taken effect before it returned
   */
  private record Before(long sure, List<Long> unknown) {
    static Before of(Call read, List<Call> adds) {
      long sure = 0;
      List<Long> unknown = new ArrayList<>();
      for (Call add : adds) {
        long delta = (Long) add.operation().value();
        if (!add.indeterminate() && add.returnIndex() < read.callIndex()) {
          sure += delta; // It overflows as counters of 64 bits do.
        } else if (add.callIndex() < read.returnIndex()) {
          unknown.add(delta);
        }
      }
      return new Before(sure, unknown);
    }
  }

  @Override
  public String name() {
    return "final-sum";
  }

  @Override
  public String asks() {
    return "each final read of a counter is the sum of what was added";
  }

  @Override
  public List<Call> judged(Calls calls) {
    List<Call> judged = new ArrayList<>(calls);
    for (int i = 0; i < judged.size(); i++) {
      Call call = judged.get(i);
      if (calls.isFinal(i) && call.operation().f().equals("read")) {
        Operation read = new Operation("final-read", call.operation().key(), null);
        judged.set(i, Retold.as(call, read, call.result()));
      }
    }
    return judged;
  }

  @Override
  public Sums count(List<Call> calls) {
    List<Call> adds = new ArrayList<>();
    List<Call> reads = new ArrayList<>();
    for (Call call : calls) {
      if (Set.of("inc", "dec").contains(call.operation().f())) {
        throw new IllegalArgumentException(
            "final-sum judges add and final-read, not " + call.operation().f());
      }
      if (call.operation().f().equals("add")) {
        checkNumber(call, call.operation().value());
        if (call.outcome() != Call.Outcome.FAIL) {
          adds.add(call);
        }
      } else if (call.operation().f().equals("final-read") && call.outcome() == Call.Outcome.OK) {
        checkNumber(call, call.result());
        reads.add(call);
      }
    }
    return new Sums(adds, reads);
  }

  /** Returns whether there are too many possible sums to keep. */
  private static boolean isBeyond(Before sums) {
    long span = 0;
    for (long delta : sums.unknown()) {
      if (delta < -MOST_SUMS || delta > MOST_SUMS || span > MOST_SUMS) {
        return true;
      }
      span += Math.abs(delta);
    }
    return span > MOST_SUMS;
  }

  private static void checkNumber(Call call, Object value) {
    if (!(value instanceof Long)) {
      throw Wording.wrong(call, "a whole number");
    }
  }

  @Override
  public Finding conclude(List<Sums> keys) {
    List<Anomaly> wrong = new ArrayList<>();
    long reads = 0;
    long unread = 0;
    boolean beyond = false;
    for (Sums sums : keys) {
      reads += sums.reads().size();
      unread += sums.reads().isEmpty() ? 1 : 0;
      for (Call read : sums.reads()) {
        Before before = Before.of(read, sums.adds());
        if (isBeyond(before)) {
          beyond = true;
          continue;
        }
        Possible possible = Possible.of(before);
        if (!possible.includes((Long) read.result())) {
          wrong.add(anomaly(read, possible));
        }
      }
    }
    if (!wrong.isEmpty()) {
      return Finding.invalid(wrong.get(0), Wording.wrongOf(wrong.size(), reads, "final read"));
    }
    if (beyond) {
      return Finding.unknown(
          "Adds with unknown outcome are so great that too many sums are possible.");
    }
    return unread > 0
        ? Finding.unknown(
            "No final read succeeded"
                + Wording.onKeys(unread, keys.size())
                + "."
                + (reads == 0
                    ? " One is a final-read, or a read with :final? true in history.edn."
                    : ""))
        : Finding.valid("No wrong sum: " + Phrases.count(reads, "final read") + ".");
  }

  private static Anomaly anomaly(Call read, Possible possible) {
    return Anomaly.of(
        "wrong final sum",
        "%s returned %s %s, but the sum was %s"
            .formatted(Observed.who(read), read.result(), Phrases.at(read), possible.inWords()),
        new Involved("wrong", read));
  }

  /**
   * The sums that a read may return.
   *
   * @param least the least one
   * @param offsets bit i is set if {@code least + i} is possible
   */
  private record Possible(long least, BigInteger offsets) {

    static Possible of(Before sums) {
      long least = sums.sure();
      BigInteger offsets = BigInteger.ONE;
      for (long delta : sums.unknown()) {
        // Taking -3 or nothing is the same as starting 3 lower and adding 3 or nothing.
        least += Math.min(0, delta);
        offsets = offsets.or(offsets.shiftLeft(Math.toIntExact(Math.abs(delta))));
      }
      return new Possible(least, offsets);
    }

    boolean includes(long sum) {
      long offset = sum - least;
      return offset >= 0 && offset < offsets.bitLength() && offsets.testBit((int) offset);
    }

    String inWords() {
      return offsets.bitLength() == 1
          ? Long.toString(least)
          : "between %d and %d".formatted(least, least + offsets.bitLength() - 1);
    }
  }
}
