package dev.ordeal.node.storage;

import java.util.EnumSet;
import java.util.Set;

/**
 * The decision table of recovery: what a start does with each possible finding in a log.
 *
 * <p>Every combination of subject, evidence and "durable data follows" matches exactly one row; a
 * test enumerates them all.
 *
 * <p>Only incomplete or zeroed data is cut. One frame is in flight at a time, and a device writes a
 * sector completely or not at all, so a power loss leaves a prefix or zeroed sectors. Any other
 * damage happened after the data had been forced (compare Alagappan et al., Protocol-Aware Recovery
 * for Consensus-Based Storage, FAST 2018, section 3.3).
 */
public enum RecoveryRule {
  HEADER_SOUND(
      Subject.HEADER, EnumSet.of(Evidence.SOUND), When.ALWAYS, Action.TAKE, "sound header", ""),
  /** The power failed while the segment was created, so it never held a frame. */
  HEADER_TORN(
      Subject.HEADER,
      EnumSet.of(Evidence.NOTHING, Evidence.SHORT, Evidence.ZEROED),
      When.AT_THE_END,
      Action.DROP_FILE,
      "creation of the segment was cut short",
      ""),
  /** The same, but durable data follows. */
  HEADER_HOLE(
      Subject.HEADER,
      EnumSet.of(Evidence.NOTHING, Evidence.SHORT, Evidence.ZEROED),
      When.BEFORE_MORE,
      Action.REFUSE,
      "the segment header is missing though data follows it",
      Advice.DAMAGE),
  /** The header was complete and has changed since. */
  HEADER_CORRUPT(
      Subject.HEADER,
      EnumSet.of(Evidence.CORRUPT),
      When.ALWAYS,
      Action.REFUSE,
      "the segment header is corrupt",
      Advice.DAMAGE),
  /** The header is sound but does not continue the previous segment. */
  HEADER_MISPLACED(
      Subject.HEADER,
      EnumSet.of(Evidence.MISPLACED),
      When.ALWAYS,
      Action.REFUSE,
      "the segment does not continue the one before it",
      Advice.DAMAGE),
  /** The log of another node or cluster. */
  HEADER_FOREIGN(
      Subject.HEADER,
      EnumSet.of(Evidence.FOREIGN),
      When.ALWAYS,
      Action.REFUSE,
      "the log belongs to another node",
      "point dataDirectory at this node's own directory"),
  /** A log of another version of this program. */
  HEADER_VERSION(
      Subject.HEADER,
      EnumSet.of(Evidence.VERSION),
      When.ALWAYS,
      Action.REFUSE,
      "the log has a version this program does not read",
      "nothing was changed; start it with the version of the program that wrote it"),
  FRAME_SOUND(
      Subject.FRAME, EnumSet.of(Evidence.SOUND), When.ALWAYS, Action.TAKE, "sound frame", ""),
  /** The segment ends here; the header of the next one tells whether that is correct. */
  FRAME_END(
      Subject.FRAME,
      EnumSet.of(Evidence.NOTHING),
      When.ALWAYS,
      Action.NEXT_SEGMENT,
      "end of the segment",
      ""),
  /** The power failed while the last frame was written; nothing has depended on it. */
  FRAME_TORN(
      Subject.FRAME,
      EnumSet.of(Evidence.SHORT, Evidence.ZEROED),
      When.AT_THE_END,
      Action.CUT,
      "the last frame was torn by a power loss",
      ""),
  /** The same, but durable data follows. */
  FRAME_HOLE(
      Subject.FRAME,
      EnumSet.of(Evidence.SHORT, Evidence.ZEROED),
      When.BEFORE_MORE,
      Action.REFUSE,
      "a frame is incomplete though data follows it",
      Advice.DAMAGE),
  /** The last frame is complete but wrong, which a power loss does not cause. */
  FRAME_CORRUPT_TAIL(
      Subject.FRAME,
      EnumSet.of(Evidence.CORRUPT),
      When.AT_THE_END,
      Action.REFUSE,
      "the last frame is corrupt, not torn",
      Advice.DAMAGE),
  /** The same, but durable data follows. */
  FRAME_CORRUPT(
      Subject.FRAME,
      EnumSet.of(Evidence.CORRUPT),
      When.BEFORE_MORE,
      Action.REFUSE,
      "a frame is corrupt",
      Advice.DAMAGE),
  /** The frame is sound but in the wrong place. */
  FRAME_MISPLACED(
      Subject.FRAME,
      EnumSet.of(Evidence.MISPLACED),
      When.ALWAYS,
      Action.REFUSE,
      "a frame is out of order",
      Advice.DAMAGE),
  /** Frames have neither owner nor version, so this is a bug; refusing the log is safe. */
  FRAME_IMPOSSIBLE(
      Subject.FRAME,
      EnumSet.of(Evidence.FOREIGN, Evidence.VERSION),
      When.ALWAYS,
      Action.REFUSE,
      "impossible evidence about a frame",
      Advice.DAMAGE);

  /** The part of a segment that is examined. */
  public enum Subject {
    /** The first sector of a segment. */
    HEADER,
    /** A frame, or the place where the next one would begin. */
    FRAME
  }

  /** The finding. */
  public enum Evidence {
    /** Complete, with the right checksum, in the right place. */
    SOUND,
    /** No bytes at all. */
    NOTHING,
    /** Incomplete. */
    SHORT,
    /** Complete, but at least one sector reads as zeroes. */
    ZEROED,
    /** Complete and without zeroed sectors, but a mark or checksum is wrong. */
    CORRUPT,
    /** Sound, but with the wrong number or chain crc. */
    MISPLACED,
    /** Sound, but from another cluster or node. */
    FOREIGN,
    /** Sound, but in another format version. */
    VERSION
  }

  /** The action of recovery. */
  public enum Action {
    /** Use it and continue. */
    TAKE,
    /** Continue with the next segment. */
    NEXT_SEGMENT,
    /** Cut the file here and force the cut. */
    CUT,
    /** Delete the file and force the directory. */
    DROP_FILE,
    /** Change nothing and refuse to start. */
    REFUSE
  }

  private enum When {
    ALWAYS,
    AT_THE_END,
    BEFORE_MORE;

    boolean holds(boolean moreFollows) {
      return this == ALWAYS || (this == BEFORE_MORE) == moreFollows;
    }
  }

  /** A class of its own, because enum constants cannot refer to later fields of the enum. */
  private static final class Advice {
    static final String DAMAGE =
        "nothing was changed; a promise may be lost, so this node must not vote again."
            + " Do not restore a backup, because it lacks later promises and writes."
            + " The other nodes continue without this one";
  }

  private final Subject subject;

  // Filled once and never handed out.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Set<Evidence> evidence;

  private final When when;
  private final Action action;
  private final String meaning;
  private final String advice;

  RecoveryRule(
      Subject subject,
      Set<Evidence> evidence,
      When when,
      Action action,
      String meaning,
      String advice) {
    this.subject = subject;
    this.evidence = evidence;
    this.when = when;
    this.action = action;
    this.meaning = meaning;
    this.advice = advice;
  }

  /** Returns the rule for a finding; {@code moreFollows} means that durable data follows it. */
  public static RecoveryRule of(Subject subject, Evidence evidence, boolean moreFollows) {
    for (RecoveryRule rule : values()) {
      if (rule.matches(subject, evidence, moreFollows)) {
        return rule;
      }
    }
    throw new IllegalStateException("no rule for " + subject + " " + evidence + " " + moreFollows);
  }

  /** Whether this rule applies to a finding. */
  boolean matches(Subject subject, Evidence evidence, boolean moreFollows) {
    return this.subject == subject && this.evidence.contains(evidence) && when.holds(moreFollows);
  }

  /** The action of recovery. */
  public Action action() {
    return action;
  }

  /** Describes the finding. */
  public String meaning() {
    return meaning;
  }

  /** Tells the operator what to do; empty unless the log is refused. */
  public String advice() {
    return advice;
  }
}
