package dev.ordeal.harness.target;

import dev.ordeal.history.Call;

/**
 * A store has returned what no client can have written. An operation that ends with its message
 * keeps the trial from being valid.
 */
public final class DamagedValueException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Names the text that was read. */
  public DamagedValueException(String text, Exception cause) {
    super(Call.DAMAGED + text, cause);
  }
}
