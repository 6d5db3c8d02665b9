package dev.ordeal.runner;

import dev.ordeal.environments.Deployment;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.phases.StoppedNodes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A running trial as its {@link Director} sees it. All that is done here is recorded. */
public final class Stage {
  private final RunningTrial trial;
  private final Consumer<String> doubts;

  /** Used only in the scheduler's thread. */
  private boolean directed = true;

  Stage(RunningTrial trial, Consumer<String> doubts) {
    this.trial = trial;
    this.doubts = doubts;
  }

  /**
   * Starts a director.
   *
   * @param goOn runs in the scheduler's thread if the director says that the trial goes on
   * @param end runs in that thread otherwise
   * @return an action that stops the director
   */
  Runnable begin(Director director, Runnable goOn, Runnable end) {
    Thread thread =
        new Thread(
            () -> {
              try {
                boolean goesOn = director.direct(this);
                inTrial(() -> {
                  directed = false;
                  (goesOn ? goOn : end).run();
                });
              } catch (InterruptedException trialIsOver) {
                Thread.currentThread().interrupt();
              } catch (RuntimeException e) {
                inTrial(() -> {
                  throw e;
                });
              }
            },
            "ordeal-director");
    thread.setDaemon(true);
    thread.start();
    return () -> {
      directed = false;
      thread.interrupt();
    };
  }

  private void inTrial(Runnable task) {
    trial
        .scheduler()
        .execute(() -> {
          if (directed) {
            task.run();
          }
        });
  }

  /** Returns the nodes. */
  public Deployment deployment() {
    return trial.deployment();
  }

  /** Invokes an operation in a client thread that has none pending; completes with its outcome. */
  public CompletableFuture<EventType> invoke(int thread, Operation operation) {
    CompletableFuture<EventType> outcome = new CompletableFuture<>();
    inTrial(() -> trial.clients().invoke(thread, operation, done -> outcome.complete(done.type())));
    return outcome;
  }

  /** Injects a fault; completes when its effect has been observed. */
  public CompletableFuture<Void> inject(int number, FaultInjection fault) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    inTrial(() ->
        trial
            .nemesis()
            .begin(
                number,
                fault,
                () -> fault.inject(deployment().cluster()),
                () -> done.complete(null)));
    return done;
  }

  /** Ends a fault by an action; completes when its effect has been observed. */
  public CompletableFuture<Void> end(int number, Supplier<CompletionStage<Evidence>> action) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    inTrial(() -> trial.nemesis().end(number, action, () -> done.complete(null)));
    return done;
  }

  /** Says in a sentence why the verdict cannot be valid. */
  public void doubt(String why) {
    inTrial(() -> doubts.accept(why));
  }

  /** Returns whether the final phase has found a node that gets no more writes. */
  public boolean hasStaleCopy() {
    return trial.stalls().stoppedNodes().stream().anyMatch(StoppedNodes::staleCopy);
  }
}
