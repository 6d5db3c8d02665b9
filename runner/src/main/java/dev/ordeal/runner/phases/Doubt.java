package dev.ordeal.runner.phases;

/**
 * A reason why a history without a wrong answer proves nothing.
 *
 * @param kind what code decides by
 * @param words a sentence for the user
 */
public record Doubt(Kind kind, String words) {
  /** The reasons that some code treats specially. */
  public enum Kind {
    /** The simulation has used up its steps. */
    OUT_OF_STEPS,
    /** A simulated thread never gave way. */
    THREAD_HUNG,
    /** A class initialiser waited for a thread that a switch had stopped. */
    SWITCH_STUCK,
    /** The simulation was given up for another reason. */
    GIVEN_UP,
    /** A client program takes longer than its time-out even without a fault. */
    SLOW_CLIENT,
    /** A walk's first write failed, before any fault. */
    NO_FIRST_WRITE,
    /** Too few operations of some function succeeded. */
    FEW_SUCCESSES,
    /** The search ended while it waited for a stalled cluster. */
    STALL_NOT_AWAITED,
    /** A node did not serve or rejoin after the last fault. */
    NOT_RECOVERED,
    /** Requests of the final phase had no answer. */
    FINAL_REQUESTS,
    /** Ordinary tests passed after a fault that had no effect, which the recovery table shows. */
    NO_EFFECT,
    OTHER;

    /** Returns whether the trial ended early, which also explains a short history. */
    public boolean endsTrial() {
      return this == OUT_OF_STEPS
          || this == THREAD_HUNG
          || this == SWITCH_STUCK
          || this == GIVEN_UP;
    }
  }

  /** Returns a doubt that no code treats specially. */
  public static Doubt of(String words) {
    return new Doubt(Kind.OTHER, words);
  }

  /** Returns the doubt of a trial that ended early. */
  public static Doubt givenUp(Kind kind, String why) {
    return new Doubt(kind, "The trial was given up: " + why);
  }
}
