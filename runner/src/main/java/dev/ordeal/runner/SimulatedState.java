package dev.ordeal.runner;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A simulated cluster at one moment of a trial. Asking the nodes would change the course of the
 * trial, so it is run again for each moment, and ends there.
 *
 * @param serving the nodes that are ready
 * @param leaders by group
 * @param events all fsyncs so far, and all events with the same kind and node as one that sprang a
 *     trap
 */
public record SimulatedState(
    List<String> serving, Map<String, String> leaders, List<TimedEvent> events) {
  /** An event of a program, in the simulation's time, and whether a fault has landed at it. */
  public record TimedEvent(long atNanos, ProgramEvent event, boolean sprung) {}

  /**
   * Runs a trial in the calling thread until the simulated time {@code atNanos}, and returns the
   * state then.
   */
  static SimulatedState of(TrialPlan plan, TrialScript script, long atNanos) throws TrialException {
    try (Deployment deployment =
        plan.environment().launch(plan.target(), plan.cluster("rehearsal"))) {
      TrialLoop loop = deployment.loop();
      List<TimedEvent> events = new ArrayList<>();
      CompletableFuture<SimulatedState> state = new CompletableFuture<>();
      TrialRunner run =
          new TrialRunner(
              plan,
              script,
              deployment,
              new Recording.Memory(),
              TrialListener.NONE,
              over -> look(deployment, worthKeeping(events), state));
      loop.execute(() -> {
        run.begin();
        if (deployment instanceof SimulatedPrograms programs) {
          programs.watch(event -> {
            boolean sprung = run.hear(event);
            events.add(new TimedEvent(loop.now(), event, sprung));
            return sprung;
          });
        }
      });
      loop.schedule(atNanos, run::interrupt);
      loop.run();
      // A simulation whose budget is used up answers no questions.
      return state.getNow(new SimulatedState(List.of(), Map.of(), worthKeeping(events)));
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrialException(TrialException.Kind.INTERRUPTED, "interrupted", e);
    }
  }

  private static void look(
      Deployment deployment, List<TimedEvent> events, CompletableFuture<SimulatedState> state) {
    List<String> nodes = deployment.cluster().nodes();
    if (deployment instanceof SimulatedPrograms programs) {
      programs.forgetLeaders();
    }
    deployment
        .unready(nodes)
        .thenAcceptBoth(
            deployment.cluster().leaders(),
            (unready, leaders) -> {
              List<String> serving = new ArrayList<>(nodes);
              serving.removeAll(unready.keySet());
              state.complete(new SimulatedState(serving, leaders, events));
            })
        .whenComplete((done, failure) -> deployment.loop().stop());
  }

  private static List<TimedEvent> worthKeeping(List<TimedEvent> all) {
    List<ProgramEvent> sprung =
        all.stream().filter(TimedEvent::sprung).map(TimedEvent::event).toList();
    return all.stream()
        .filter(each ->
            each.event().kind() == ProgramEvent.Kind.FSYNC
                || sprung.stream()
                    .anyMatch(trap ->
                        trap.kind() == each.event().kind()
                            && trap.host().equals(each.event().host())))
        .toList();
  }
}
