package dev.ordeal.model;

import dev.ordeal.history.Call;
import java.util.Arrays;
import java.util.List;

/**
 * A lock that belongs to the client that acquired it, and that only this one can release. At first
 * it is free.
 *
 * <p>If it is reentrant, its owner can acquire it again, and must release it as often. If it is
 * fenced, {@code acquire} answers a fencing token that is greater than all before it; the owner of
 * a reentrant one gets the same token again.
 */
final class OwnedMutex implements Model<OwnedMutex.Hold> {
  private static final String ACQUIRE = "acquire";
  private static final String RELEASE = "release";
  private static final int NOBODY = -1;

  private final String name;
  private final boolean reentrant;
  private final boolean fenced;

  /** Makes the model under a name. */
  OwnedMutex(String name, boolean reentrant, boolean fenced) {
    this.name = name;
    this.reentrant = reentrant;
    this.fenced = fenced;
  }

  /**
   * Says who has the lock.
   *
   * @param owner the client, or -1 if it is free
   * @param times how often the owner has acquired it
   * @param token the last fencing token
   * @param seen whether that is known; else the token is at least this
   */
  public record Hold(int owner, int times, long token, boolean seen) {
    boolean isFree() {
      return owner == NOBODY;
    }
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String noun() {
    return "mutex";
  }

  @Override
  public Hold initial() {
    return new Hold(NOBODY, 0, Long.MIN_VALUE, false);
  }

  @Override
  public boolean distinguishesClients() {
    return true;
  }

  @Override
  public Action action(Call call) {
    String f = call.operation().f();
    if (!f.equals(ACQUIRE) && !f.equals(RELEASE)) {
      throw Objections.unknown(name, call, "acquire and release");
    }
    Objections.checkAcquired(call);
    boolean tells = fenced && f.equals(ACQUIRE) && call.outcome() == Call.Outcome.OK;
    Object token = tells ? call.result() : null;
    if (token != null && !(token instanceof Long)) {
      throw Objections.result(call, "it must be the fencing token, a whole number");
    }
    return new Action(f, Arrays.asList((long) call.client(), token), Call.Outcome.OK, null);
  }

  @Override
  public Next<Hold> step(Hold hold, Action action) {
    List<?> said = (List<?>) action.argument();
    int client = ((Long) said.get(0)).intValue();
    boolean owner = hold.owner() == client;
    if (action.f().equals(RELEASE)) {
      return owner ? Next.state(released(hold)) : refused(hold);
    }
    Long token = (Long) said.get(1);
    if (hold.isFree()) {
      return acquired(hold, client, token);
    }
    return reentrant && owner ? again(hold, token) : refused(hold);
  }

  private static Next<Hold> refused(Hold hold) {
    return Next.refused(
        hold.isFree() ? "the mutex was free" : "process " + hold.owner() + " held the mutex");
  }

  private static Hold released(Hold hold) {
    int left = hold.times() - 1;
    return new Hold(left == 0 ? NOBODY : hold.owner(), left, hold.token(), hold.seen());
  }

  private Next<Hold> acquired(Hold hold, int client, Long token) {
    if (!fenced) {
      return Next.state(new Hold(client, 1, hold.token(), false));
    }
    if (token == null) {
      return Next.state(new Hold(client, 1, hold.token() + 1, false));
    }
    return token > hold.token()
        ? Next.state(new Hold(client, 1, token, true))
        : Next.refused("a token of " + hold.token() + " or more had been given");
  }

  private static Next<Hold> again(Hold hold, Long token) {
    boolean same = token == null || (hold.seen() ? token == hold.token() : token >= hold.token());
    if (!same) {
      return Next.refused("its owner had the token " + hold.token());
    }
    return Next.state(
        new Hold(
            hold.owner(),
            hold.times() + 1,
            token == null ? hold.token() : token,
            hold.seen() || token != null));
  }

  @Override
  public String describe(Hold hold) {
    if (hold.isFree()) {
      return "no lock";
    }
    String times = hold.times() > 1 ? ", acquired " + hold.times() + " times" : "";
    return "a lock of process " + hold.owner() + times;
  }
}
