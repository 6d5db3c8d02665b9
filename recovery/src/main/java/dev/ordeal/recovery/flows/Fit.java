package dev.ordeal.recovery.flows;

/** How an answer compares with the usual one, from the best to the worst. */
public enum Fit {
  USUAL,
  OTHER_NUMBERS,
  /** It lacks a word that it always has, or a value that its flow has written or needs. */
  LACKING,
  /** It is an error or a refusal where the tests got none, or the reverse. It may not have come. */
  UNLIKE;

  public boolean isAtLeast(Fit other) {
    return compareTo(other) <= 0;
  }
}
