package dev.ordeal.node.store;

import java.util.Objects;
import java.util.Optional;

/**
 * The outcome of an operation for its client: {@link Ok} if it took effect, {@link Fail} if it
 * never will, {@link Unknown} if it may or may not.
 */
public sealed interface Outcome {

  /** The kinds of outcomes, for exhaustive switches and codecs. */
  enum Kind {
    OK,
    FAIL,
    UNKNOWN
  }

  Kind kind();

  /**
   * It took effect.
   *
   * @param value the value that was read, or the result of a {@link Change}; empty for an absent
   *     key, and for all other operations. For a transaction, the list of its results
   * @param slot the log slot in which it took effect; for an index read, the last applied slot
   * @param version for a read, the version of the key; 0 if it is absent, or if keys have no
   *     versions yet
   */
  record Ok(Optional<String> value, long slot, long version) implements Outcome {
    public Ok {
      Objects.requireNonNull(value, "value");
    }

    /** The outcome of an operation that reads no version. */
    public Ok(Optional<String> value, long slot) {
      this(value, slot, 0);
    }

    @Override
    public boolean equals(Object other) {
      return this == other
          || (other instanceof Ok ok
              && slot == ok.slot
              && version == ok.version
              && value.equals(ok.value));
    }

    @Override
    public int hashCode() {
      return 31 * value.hashCode() + Long.hashCode(slot);
    }

    @Override
    public Kind kind() {
      return Kind.OK;
    }
  }

  /**
   * It did not take effect and never will.
   *
   * @param actual what {@link FailReason#CAS_MISMATCH} found: the current value, or the current
   *     version if versions were compared; for a transaction, the step that failed and the value it
   *     found. Empty if the key is absent, and for all other reasons
   */
  record Fail(FailReason reason, Optional<String> actual) implements Outcome {
    public Fail {
      Objects.requireNonNull(reason, "reason");
      Objects.requireNonNull(actual, "actual");
    }

    /** A failure without a current value. */
    public static Fail of(FailReason reason) {
      return new Fail(reason, Optional.empty());
    }

    @Override
    public Kind kind() {
      return Kind.FAIL;
    }
  }

  /** It may have taken effect, or may still take effect, or may never do so. */
  record Unknown(UnknownReason reason) implements Outcome {
    public Unknown {
      Objects.requireNonNull(reason, "reason");
    }

    @Override
    public Kind kind() {
      return Kind.UNKNOWN;
    }
  }

  /** Why an operation failed. */
  enum FailReason {
    /** The current value does not allow the change. Decided by the log, not by one node. */
    CAS_MISMATCH("cas-mismatch"),
    /** The node does not lead the group and has proposed nothing. */
    NOT_LEADER("not-leader"),
    /** No leader was found before the deadline; nothing was proposed. */
    NO_LEADER("no-leader"),
    /** The leader's queue is full; nothing was proposed. */
    OVERLOADED("overloaded"),
    /** A read got no answer before its deadline. */
    NO_ANSWER("no-answer"),
    /** The deadline passed while the request waited to be proposed. */
    EXPIRED("expired");

    private final String code;

    FailReason(String code) {
      this.code = code;
    }

    /** The stable name in HTTP answers and on the wire. */
    public String code() {
      return code;
    }
  }

  /** Why an outcome is unknown. */
  enum UnknownReason {
    /** It was proposed, and then the leader changed. The next leader may still get it chosen. */
    LEADER_CHANGED("leader-changed"),
    /** It was proposed or forwarded, and no answer came before the deadline. */
    TIMEOUT("timeout"),
    /**
     * The reply to this request is gone: a later one of the same client was applied, or the session
     * has expired.
     */
    STALE_REQUEST("stale-request");

    private final String code;

    UnknownReason(String code) {
      this.code = code;
    }

    /** The stable name in HTTP answers and on the wire. */
    public String code() {
      return code;
    }
  }
}
