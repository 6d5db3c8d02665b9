package dev.ordeal.harness.recovery.real;

import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.Patience;
import dev.ordeal.harness.recovery.RecoveryListener;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.TrafficNote;
import dev.ordeal.harness.recovery.Urgency;
import dev.ordeal.harness.recovery.calls.CallMap;
import java.util.List;
import java.util.Optional;

/** Passes every call on to another listener. */
abstract class ForwardingListener implements RecoveryListener {
  private final RecoveryListener next;

  ForwardingListener(RecoveryListener next) {
    this.next = next;
  }

  @Override
  public void observed(Observation run) {
    next.observed(run);
  }

  @Override
  public void started(Baseline baseline) {
    next.started(baseline);
  }

  @Override
  public void suspected(List<String> evidence) {
    next.suspected(evidence);
  }

  @Override
  public void learned(CallMap calls) {
    next.learned(calls);
  }

  @Override
  public void foundStuck(String service) {
    next.foundStuck(service);
  }

  @Override
  public void decided(RecoveryResult result, boolean tookEffect) {
    next.decided(result, tookEffect);
  }

  @Override
  public Patience patience() {
    return next.patience();
  }

  @Override
  public Optional<String> knownStuck() {
    return next.knownStuck();
  }

  @Override
  public Optional<Baseline> firstBaseline() {
    return next.firstBaseline();
  }

  @Override
  public void awaitTurn(Urgency urgency, Runnable then) {
    next.awaitTurn(urgency, then);
  }

  @Override
  public void endTurn() {
    next.endTurn();
  }

  @Override
  public boolean isWanted() {
    return next.isWanted();
  }

  @Override
  public void sends(TrafficNote traffic) {
    next.sends(traffic);
  }

  @Override
  public boolean wantsTraffic() {
    return next.wantsTraffic();
  }
}
