package dev.ordeal.simulator.linux;

import java.util.OptionalLong;

/** The capabilities(7) of a process. Files have none. */
final class Capabilities {
  static final long CHOWN = 1;
  static final long DAC_OVERRIDE = 1 << 1;
  static final long FOWNER = 1 << 3;
  static final long FSETID = 1 << 4;
  static final long KILL = 1 << 5;
  static final long SETGID = 1 << 6;
  static final long SETUID = 1 << 7;
  static final long SYS_CHROOT = 1 << 18;
  static final int LAST = 40;

  private static final long SETPCAP = 1 << 8;
  private static final long ALL = (2L << LAST) - 1;

  /** What Docker grants by default. */
  private static final long OF_ROOT = 0xa804_25fbL;

  /** Those that follow the user id for files. */
  private static final long ON_FILES = 0x1_0800_021fL;

  private static final int NO_ROOT = 1;
  private static final int NO_SETUID_FIXUP = 4;
  private static final int KEEP_CAPS = 0x10;
  private static final int LOCKS = 0xaa;

  private static final int PR_GET_KEEPCAPS = 7;
  private static final int PR_SET_KEEPCAPS = 8;
  private static final int PR_CAPBSET_READ = 23;
  private static final int PR_CAPBSET_DROP = 24;
  private static final int PR_GET_SECUREBITS = 27;
  private static final int PR_SET_SECUREBITS = 28;
  private static final int PR_SET_NO_NEW_PRIVS = 38;
  private static final int PR_GET_NO_NEW_PRIVS = 39;
  private static final int PR_CAP_AMBIENT = 47;
  private static final int AMBIENT_IS_SET = 1;
  private static final int AMBIENT_RAISE = 2;
  private static final int AMBIENT_LOWER = 3;
  private static final int AMBIENT_CLEAR_ALL = 4;

  /** What capget(2) shows. */
  record Sets(long effective, long permitted, long inheritable) {}

  private long effective;
  private long permitted;
  private long inheritable;
  private long bounding = OF_ROOT;
  private long ambient;
  private long secureBits;
  private boolean gainsNothing;

  Capabilities(boolean isRoot) {
    permitted = isRoot ? OF_ROOT : 0;
    effective = permitted;
  }

  Capabilities(Capabilities parent) {
    effective = parent.effective;
    permitted = parent.permitted;
    inheritable = parent.inheritable;
    bounding = parent.bounding;
    ambient = parent.ambient;
    secureBits = parent.secureBits;
    gainsNothing = parent.gainsNothing;
  }

  boolean has(long capability) {
    return (effective & capability) != 0;
  }

  /** Returns whether no program can raise its privileges. */
  boolean gainsNothing() {
    return gainsNothing;
  }

  Sets sets() {
    return new Sets(effective, permitted, inheritable);
  }

  void set(Sets wanted) {
    require(
        isWithin(wanted.permitted, permitted)
            && isWithin(wanted.effective, wanted.permitted)
            && isWithin(
                wanted.inheritable, inheritable | (bounding & (has(SETPCAP) ? ALL : permitted))));
    effective = wanted.effective & ALL;
    permitted = wanted.permitted & ALL;
    inheritable = wanted.inheritable & ALL;
    ambient &= permitted & inheritable;
  }

  private static boolean isWithin(long set, long limit) {
    return (set & ALL & ~limit) == 0;
  }

  void userChanged(Ids from, Ids to) {
    if ((secureBits & NO_SETUID_FIXUP) != 0) {
      return;
    }
    if (from.has(0) && !to.has(0)) {
      permitted = (secureBits & KEEP_CAPS) == 0 ? 0 : permitted;
      effective &= permitted;
      ambient = 0;
    }
    if ((from.effective() == 0) != (to.effective() == 0)) {
      effective = to.effective() == 0 ? permitted : 0;
    } else if ((from.ofFiles() == 0) != (to.ofFiles() == 0)) {
      effective = to.ofFiles() == 0 ? effective | (permitted & ON_FILES) : effective & ~ON_FILES;
    }
  }

  void executed(Ids users, boolean changesIds) {
    boolean isRoot = users.has(0) && (secureBits & NO_ROOT) == 0;
    ambient = changesIds ? 0 : ambient;
    permitted =
        ambient | (isRoot ? (inheritable | bounding) & (gainsNothing ? permitted : ALL) : 0);
    effective = isRoot && users.effective() == 0 ? permitted : ambient;
    secureBits &= ~KEEP_CAPS;
  }

  /** Answers prctl(2); empty if the option is about something else. */
  OptionalLong control(Call call) {
    long result = 0;
    switch (call.intArg(0)) {
      case PR_GET_KEEPCAPS -> result = Long.signum(secureBits & KEEP_CAPS);
      case PR_SET_KEEPCAPS ->
          setSecureBits((secureBits & ~KEEP_CAPS) | (call.arg(1) == 0 ? 0 : KEEP_CAPS));
      case PR_CAPBSET_READ -> result = Long.signum(bounding & bit(call.arg(1)));
      case PR_CAPBSET_DROP -> {
        require(has(SETPCAP));
        bounding &= ~bit(call.arg(1));
      }
      case PR_GET_SECUREBITS -> result = secureBits;
      case PR_SET_SECUREBITS -> {
        require(has(SETPCAP));
        setSecureBits(call.arg(1));
      }
      case PR_SET_NO_NEW_PRIVS -> gainsNothing = true;
      case PR_GET_NO_NEW_PRIVS -> result = gainsNothing ? 1 : 0;
      case PR_CAP_AMBIENT -> result = controlAmbient(call.intArg(1), bit(call.arg(2)));
      default -> {
        return OptionalLong.empty();
      }
    }
    return OptionalLong.of(result);
  }

  private void setSecureBits(long wanted) {
    long locks = secureBits & LOCKS;
    require(((wanted ^ secureBits) & (locks | (locks >> 1))) == 0);
    secureBits = wanted;
  }

  private long controlAmbient(int request, long capability) {
    switch (request) {
      case AMBIENT_IS_SET -> {
        return Long.signum(ambient & capability);
      }
      case AMBIENT_RAISE -> {
        require(isWithin(capability, permitted & inheritable));
        ambient |= capability;
      }
      case AMBIENT_LOWER -> ambient &= ~capability;
      case AMBIENT_CLEAR_ALL -> ambient = 0;
      default -> throw Errno.EINVAL.error();
    }
    return 0;
  }

  private static long bit(long number) {
    if (number < 0 || number > LAST) {
      throw Errno.EINVAL.error();
    }
    return 1L << number;
  }

  private static void require(boolean isAllowed) {
    if (!isAllowed) {
      throw Errno.EPERM.error();
    }
  }

  /** Returns its lines of {@code /proc/PID/status}. */
  String inWords() {
    return "CapInh:\t%016x\nCapPrm:\t%016x\nCapEff:\t%016x\nCapBnd:\t%016x\nCapAmb:\t%016x\nNoNewPrivs:\t%s\n"
        .formatted(inheritable, permitted, effective, bounding, ambient, gainsNothing ? 1 : 0);
  }
}
