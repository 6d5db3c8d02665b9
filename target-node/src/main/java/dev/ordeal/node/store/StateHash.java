package dev.ordeal.node.store;

import java.util.Optional;

/**
 * Hashes an applied command and its outcome to 64 bits, equally on every machine and in every
 * release.
 *
 * <p>{@code hashCode} would not do, because the hash of an enum constant differs between processes.
 */
final class StateHash {
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  private long state;

  private StateHash() {}

  static long of(long slot, Command command, Outcome outcome) {
    StateHash hash = new StateHash();
    hash.add(slot);
    command
        .id()
        .ifPresent(id -> {
          hash.add(id.client());
          hash.add(id.number());
        });
    hash.add(command.op());
    hash.add(command.op(), outcome);
    return hash.state;
  }

  private void add(Op op) {
    add(op.kind().name());
    add(op.key());
    if (op instanceof Op.Write write) {
      add(write.value());
    } else if (op instanceof Op.Cas cas) {
      add(cas.expected());
      add(cas.value());
    } else if (op instanceof Op.Update update) {
      add(update.change().name());
      add(update.argument());
    } else if (op instanceof Op.CasVersion cas) {
      add(cas.version());
      add(cas.value());
    } else if (op instanceof Op.Transaction transaction) {
      transaction.steps().forEach(this::add);
    }
  }

  private void add(Op op, Outcome outcome) {
    add(outcome.kind().name());
    if (outcome instanceof Outcome.Ok ok) {
      add(valueOf(op, ok));
      add(ok.slot());
      if (ok.version() > 0) {
        add(ok.version());
      }
    } else if (outcome instanceof Outcome.Fail fail) {
      add(fail.actual());
    }
  }

  /** In the first releases, the outcome of a write repeated the value. */
  private static Optional<String> valueOf(Op op, Outcome.Ok ok) {
    return switch (op.kind()) {
      case WRITE -> Optional.of(((Op.Write) op).value());
      case CAS -> Optional.of(((Op.Cas) op).value());
      case CAS_VERSION -> ((Op.CasVersion) op).value();
      case READ, DELETE, UPDATE, TRANSACTION -> ok.value();
    };
  }

  private void add(Optional<String> text) {
    add(text.isPresent() ? 1 : 0);
    text.ifPresent(this::add);
  }

  private void add(String text) {
    add(text.length());
    for (int i = 0; i < text.length(); i++) {
      add(text.charAt(i));
    }
  }

  private void add(long value) {
    state = (state ^ value) * MULTIPLIER;
    state ^= state >>> 29;
  }
}
