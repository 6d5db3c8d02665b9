package dev.ordeal.check.knossos;

import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;

/** Finds the real Knossos for tests. These are skipped if it is missing. */
final class RealKnossos {
  static final String VARIABLE = "ORDEAL_KNOSSOS_CLASSPATH";

  private RealKnossos() {}

  /** Returns its class path, or skips the test. */
  static KnossosClassPath classPath(Class<?> test) {
    String entries = System.getenv(VARIABLE);
    KnossosClassPath classPath =
        entries == null || entries.isEmpty()
            ? KnossosClassPath.ours()
            : KnossosClassPath.of(entries);
    String missing = classPath.missing();
    Needs.that(Prerequisite.KNOSSOS, missing == null, missing);
    return classPath;
  }
}
