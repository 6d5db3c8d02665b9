package dev.ordeal.runner.walk;

import java.util.ArrayList;
import java.util.List;

/**
 * One change of leader in a {@link Succession}.
 *
 * @param uncommitted how many writes at once the previous leader gets after losing its majority
 * @param restart which nodes of the next majority restart before the election
 * @param end how far the candidate gets
 */
record Term(int uncommitted, Restart restart, Stage end) {
  /** Each of these writes blocks a client until it times out. */
  static final int MANY = WalkText.CLIENTS_OF_ELECTIONS - 2;

  enum Restart {
    NONE,
    /** The nodes that took part in the previous term. */
    VOTERS,
    /**
     * Like {@link #VOTERS}, but the previous leader stays as the only source of its last writes.
     */
    LEADER,
    ALL
  }

  enum Stage {
    /** The votes are in flight. A cut holds them back until a later term. */
    VOTED,
    /** The candidate has won, and no other node knows. */
    ELECTED,
    /** The voters have acknowledged its first entries. */
    COPYING,
    /** It has confirmed a single write, and no other node knows that the write is committed. */
    CONFIRMED,
    /** It has answered clients. */
    SERVING
  }

  /**
   * The old leader misses an election, and asks the restarted voters for a vote in the same term.
   * Then the first winner returns.
   */
  private static final List<Term> SECOND_CANDIDATE =
      List.of(
          new Term(0, Restart.NONE, Stage.ELECTED),
          new Term(MANY, Restart.ALL, Stage.SERVING),
          new Term(0, Restart.NONE, Stage.SERVING));

  /** A candidate gets its votes only after another leader has committed writes. */
  private static final List<Term> LATE_VOTES =
      List.of(new Term(0, Restart.NONE, Stage.VOTED), new Term(0, Restart.NONE, Stage.SERVING));

  /** The old leader returns with a longer log than the only node that has its successor's write. */
  private static final List<Term> SHORT_TERM =
      List.of(
          new Term(MANY, Restart.NONE, Stage.CONFIRMED), new Term(0, Restart.NONE, Stage.SERVING));

  /** Figure 8 of the Raft paper: old entries reach a majority, and are then replaced. */
  private static final List<Term> REPLACED_ENTRIES =
      List.of(
          new Term(MANY, Restart.NONE, Stage.ELECTED),
          new Term(0, Restart.NONE, Stage.COPYING),
          new Term(0, Restart.VOTERS, Stage.SERVING));

  /**
   * Sequences that random draws would seldom produce. Replaced entries come last, because a later
   * restart would repair a node that has wrongly applied them.
   */
  private static final List<List<Term>> TEXTBOOK =
      List.of(SECOND_CANDIDATE, LATE_VOTES, SHORT_TERM, REPLACED_ENTRIES);

  private static final List<Stage> DRAWN_ENDS =
      List.of(Stage.VOTED, Stage.ELECTED, Stage.COPYING, Stage.SERVING);

  /** Draws about half of the textbook sequences, in their order. */
  static List<List<Term>> drawTextbook(StepDraw draw) {
    return TEXTBOOK.stream().filter(any -> draw.oneIn(2)).toList();
  }

  /** Draws three to five terms. */
  static List<Term> drawSequence(StepDraw draw) {
    boolean interrupts = draw.oneIn(3);
    List<Term> terms = new ArrayList<>();
    for (int left = 3 + draw.below(3); left > 0; left--) {
      terms.add(
          new Term(
              draw.oneIn(3) ? draw.below(3) : MANY,
              draw.any(List.of(Restart.values())),
              // The damage of an interrupted term shows only if a later one commits writes.
              interrupts && left > 1 ? draw.any(DRAWN_ENDS) : Stage.SERVING));
    }
    return terms;
  }
}
