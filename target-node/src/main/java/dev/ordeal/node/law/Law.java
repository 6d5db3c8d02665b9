package dev.ordeal.node.law;

import dev.ordeal.node.invariant.ProtocolInvariant;

/**
 * An invariant of the protocol.
 *
 * @deprecated use {@link ProtocolInvariant}
 */
@Deprecated
public enum Law {
  I01,
  I02,
  I03,
  I04,
  I05,
  I06,
  I07,
  I08,
  I09,
  I10,
  I11,
  I12,
  I13,
  I14,
  I16,
  I20,
  I21,
  H01,
  E01,
  L1,
  L2,
  L3;

  /** Returns the invariant in one sentence. */
  public String sentence() {
    return invariant().sentence();
  }

  ProtocolInvariant invariant() {
    return ProtocolInvariant.valueOf(name());
  }
}
