package dev.ordeal.nemesis;

import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Shows any injection to a program that knows only {@link Strike}. */
@SuppressWarnings("deprecation")
record InjectionAsStrike(FaultInjection injection) implements Strike {

  static Strike of(FaultInjection injection) {
    return injection instanceof Strike strike ? strike : new InjectionAsStrike(injection);
  }

  @Override
  public String family() {
    return injection.family();
  }

  @Override
  public String what() {
    return injection.what();
  }

  @Override
  public Map<String, Object> details() {
    return injection.details();
  }

  @Override
  public boolean goesWith(Strike other) {
    return injection.goesWith(other instanceof InjectionAsStrike shown ? shown.injection : other);
  }

  @Override
  public CompletionStage<Evidence> inject(Cluster cluster) {
    return injection.inject(cluster);
  }

  @Override
  public CompletionStage<Evidence> heal(Cluster cluster) {
    return injection.heal(cluster);
  }
}
