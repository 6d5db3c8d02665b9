package dev.ordeal.report;

import java.util.Locale;

/** The verdict of a run, or the reason why there is none; runs that need attention come first. */
public enum RunState {
  /** The system violated its specification. */
  INVALID,
  /** The checker could not decide. */
  UNKNOWN,
  /** The files cannot be read: they are damaged, or of a later version. */
  DAMAGED,
  /** The trial was interrupted, or the harness failed. */
  NO_VERDICT,
  /** The trial is still running. */
  RUNNING,
  /** The system met its specification. */
  VALID;

  /** Returns the word used in listings. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
