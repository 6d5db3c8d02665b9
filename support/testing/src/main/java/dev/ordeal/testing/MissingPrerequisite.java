package dev.ordeal.testing;

import org.opentest4j.TestAbortedException;

/** Aborts a test, and tells {@link SkipRules} what it lacks. */
final class MissingPrerequisite extends TestAbortedException {
  private final Prerequisite prerequisite;

  MissingPrerequisite(Prerequisite prerequisite, String reason) {
    super(prerequisite + ": " + reason);
    this.prerequisite = prerequisite;
  }

  Prerequisite prerequisite() {
    return prerequisite;
  }
}
