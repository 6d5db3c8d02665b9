package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.InterruptedStart;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.List;
import java.util.Optional;

/** Kills a service while a {@link ComposeUp} starts it. Each write to a dependency is a call. */
final class SimulatedInterruptedStart implements InterruptedStart {
  private final SimulationLoop loop;
  private final ComposeUp compose;
  private final List<JvmMachine> victims;
  private final List<String> dependencies;
  private final int call;
  private int calls;
  private boolean isArmed = true;
  private Optional<Long> killedAtNanos = Optional.empty();

  SimulatedInterruptedStart(SimulationLoop loop, ComposeUp compose, String service, int call) {
    this.loop = loop;
    this.compose = compose;
    this.call = call;
    victims = compose.containers(service);
    dependencies =
        compose.target().stack().names().stream()
            .filter(other -> compose.target().stack().needing(other).contains(service))
            .flatMap(other -> compose.containers(other).stream())
            .map(JvmMachine::name)
            .toList();
  }

  /** Counts a call. Returns true if it is the chosen one, so that the simulation pauses. */
  boolean hear(ProgramEvent event) {
    boolean isCall =
        isArmed
            && event.after()
            && event.peer().filter(dependencies::contains).isPresent()
            && victims.stream().anyMatch(each -> each.name().equals(event.host()));
    if (!isCall || ++calls < call) {
      return false;
    }
    disarm();
    loop.execute(() -> {
      killedAtNanos = Optional.of(loop.now());
      victims.forEach(each -> each.kill("killed"));
      victims.forEach(JvmMachine::start);
    });
    return true;
  }

  @Override
  public State advance() {
    return compose.failures().stream()
        .findFirst()
        .<State>map(Failed::new)
        .or(() -> compose.pending().map(Waiting::new))
        .orElse(new Started());
  }

  @Override
  public Optional<Long> killedAtNanos() {
    return killedAtNanos;
  }

  @Override
  public int calls() {
    return calls;
  }

  @Override
  public void disarm() {
    isArmed = false;
  }
}
