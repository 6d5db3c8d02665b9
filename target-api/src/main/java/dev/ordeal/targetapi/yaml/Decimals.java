package dev.ordeal.targetapi.yaml;

import dev.ordeal.history.text.Limits;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Reads numbers in the notation of the YAML 1.2 core schema without loss of precision. */
final class Decimals {
  /** Rejects absurd exponents, which would take much memory to expand. */
  private static final int EXPONENT_MAX = 400;

  private Decimals() {}

  /** Returns the number; empty if the scalar is not a finite number of reasonable size. */
  static Optional<BigDecimal> read(ScalarNode scalar) {
    String text = scalar.getValue();
    boolean whole = scalar.getTag().equals(Tag.INT);
    if ((!whole && !scalar.getTag().equals(Tag.FLOAT)) || text.length() > Limits.DIGITS) {
      return Optional.empty();
    }
    try {
      BigDecimal value = whole ? new BigDecimal(integer(text)) : new BigDecimal(text);
      boolean sane = Math.abs((long) value.scale()) <= EXPONENT_MAX;
      return sane ? Optional.of(value) : Optional.empty();
    } catch (NumberFormatException infiniteOrNaN) {
      return Optional.empty();
    }
  }

  static boolean isWhole(BigDecimal value) {
    return value.signum() == 0 || value.stripTrailingZeros().scale() <= 0;
  }

  private static BigInteger integer(String text) {
    if (text.startsWith("0x")) {
      return new BigInteger(text.substring(2), 16);
    }
    return text.startsWith("0o")
        ? new BigInteger(text.substring(2), 8)
        : new BigInteger(text.startsWith("+") ? text.substring(1) : text);
  }
}
