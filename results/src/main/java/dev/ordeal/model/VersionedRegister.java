package dev.ordeal.model;

import dev.ordeal.history.Call;
import java.util.List;
import java.util.Objects;

/**
 * A register with a version that grows with each write, by any amount: {@code read} answers {@code
 * [version, value]}; {@code write v} writes whatever the version is; {@code put-if-version
 * [version, v]} writes if the register has that version. At first it holds nothing, and its version
 * is not known until somebody reads it. The results of writes are ignored.
 */
final class VersionedRegister implements Model<VersionedRegister.Versioned> {
  private static final String READ = "read";
  private static final String WRITE = "write";
  private static final String PUT = "put-if-version";

  /**
   * A value with its version.
   *
   * @param value the value
   * @param version the version
   * @param seen whether that is known; else the version is at least this
   */
  public record Versioned(Object value, long version, boolean seen) {
    boolean canHave(long other) {
      return seen ? version == other : version <= other;
    }
  }

  @Override
  public String name() {
    return "versioned-register";
  }

  @Override
  public String noun() {
    return "register";
  }

  @Override
  public Versioned initial() {
    return new Versioned(null, Long.MIN_VALUE, false);
  }

  @Override
  public Action action(Call call) {
    Object value = call.operation().value();
    return switch (call.operation().f()) {
      case READ -> {
        if (call.outcome() == Call.Outcome.OK && !isVersioned(call.result())) {
          throw Objections.result(call, "it must be [version, value], the version a whole number");
        }
        yield new Action(READ, null, call.outcome(), call.result());
      }
      case WRITE -> new Action(WRITE, value, Call.Outcome.OK, null);
      case PUT -> {
        if (!isVersioned(value)) {
          throw Objections.value(call, "it must be [version, value], the version a whole number");
        }
        if (Boolean.FALSE.equals(call.result()) && call.outcome() == Call.Outcome.OK) {
          throw Objections.result(call, "one that did not write must be a fail");
        }
        yield new Action(PUT, value, Call.Outcome.OK, null);
      }
      default -> throw Objections.unknown(name(), call, "read, write and put-if-version");
    };
  }

  private static boolean isVersioned(Object value) {
    return value instanceof List<?> pair && pair.size() == 2 && pair.get(0) instanceof Long;
  }

  @Override
  public Next<Versioned> step(Versioned held, Action action) {
    if (action.f().equals(WRITE)) {
      return Next.state(new Versioned(action.argument(), held.version() + 1, false));
    }
    if (action.f().equals(READ) && !action.known()) {
      return Next.state(held);
    }
    List<?> pair = (List<?>) (action.f().equals(READ) ? action.result() : action.argument());
    long version = (Long) pair.get(0);
    boolean reads = action.f().equals(READ);
    if (!held.canHave(version) || (reads && !Objects.equals(held.value(), pair.get(1)))) {
      return Next.refused("the register held " + describe(held));
    }
    return Next.state(
        reads
            ? new Versioned(held.value(), version, true)
            : new Versioned(pair.get(1), version + 1, false));
  }

  /** A read whose result is known reveals the version, which changes the state. */
  @Override
  public boolean observes(Action action) {
    return action.f().equals(READ) && !action.known();
  }

  @Override
  public String describe(Versioned held) {
    String version = (held.seen() ? "version " : "a version from ") + held.version();
    return Action.inWords(held.value())
        + (held.version() == Long.MIN_VALUE && !held.seen() ? "" : " in " + version);
  }
}
