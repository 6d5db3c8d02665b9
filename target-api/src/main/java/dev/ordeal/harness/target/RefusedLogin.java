package dev.ordeal.harness.target;

/**
 * Marks the error of a client or probe whose login a server has refused. A trial on real nodes then
 * does not wait for the {@link Target#startLimit}. The mark is part of the text, since only texts
 * reach the runner.
 */
public final class RefusedLogin {
  private static final String MARK = "login refused: ";

  private RefusedLogin() {}

  /** Returns the error for the server's answer, which may be followed by advice. */
  public static String error(String answer) {
    return MARK + answer;
  }

  /** Returns whether a text contains such an {@link #error}. */
  public static boolean isIn(String text) {
    return text.contains(MARK);
  }
}
