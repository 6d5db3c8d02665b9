package dev.ordeal.environments.simulated.machine;

import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import java.util.Collections;

/** A network that knows which of its links are cut or impaired; subclasses carry the messages. */
public abstract class FaultyNetwork implements MachineNetwork {
  private static final Grudge WHOLE = new Grudge(Collections.emptyMap());

  private final MachineWorld world;
  private final Impairments impairments = new Impairments();
  private Grudge grudge = WHOLE;

  protected FaultyNetwork(MachineWorld world) {
    this.world = world;
  }

  /** Returns the impairments that are in force. */
  protected final Impairments impairments() {
    return impairments;
  }

  @Override
  public void cut(Grudge asked) {
    world.note("cut", String.valueOf(asked.toJson()), 0);
    grudge = asked;
  }

  @Override
  public void mend() {
    world.note("mend", "", 0);
    grudge = WHOLE;
  }

  @Override
  public void impair(Impairment asked) {
    world.note("impair " + asked.kind().word(), String.valueOf(asked.toJson()), 0);
    impairments.begin(asked);
  }

  @Override
  public void unimpair(Impairment.Kind kind) {
    world.note("unimpair", kind.word(), 0);
    impairments.end(kind);
  }

  @Override
  public void end(Impairment asked) {
    if (Impairments.isOfSingleLinks(asked)) {
      world.note("unimpair", "link", 0);
      impairments.endOfSingleLinks();
    } else {
      unimpair(asked.kind());
    }
  }

  @Override
  public final boolean reaches(String from, String to) {
    return grudge.reaches(from, to);
  }

  @Override
  public long addedNanosMax() {
    return impairments.nanosMax();
  }

  @Override
  public final boolean isWhole() {
    return grudge.deaf().isEmpty() && impairments.none();
  }
}
