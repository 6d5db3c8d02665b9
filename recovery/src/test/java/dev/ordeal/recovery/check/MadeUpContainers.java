package dev.ordeal.recovery.check;

import com.github.dockerjava.api.model.Container;
import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.InterruptedStart;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.environments.egress.Egress;
import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.recovery.check.MadeUpStack.Trait;
import dev.ordeal.simulator.linux.Execution;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The containers of a {@link MadeUpApplication}. */
final class MadeUpContainers implements Containers {
  private static final long SECOND = 1_000_000_000L;
  private static final int CALLS_AT_START = 30;

  private final MadeUpStack stack;
  private final Scheduler loop;
  private final List<Service> services;
  private final MadeUpApplication application;
  private final Egress egress;
  private final BooleanSupplier hasStateOnHost;
  private final long launchNanos;

  MadeUpContainers(
      MadeUpStack stack,
      Scheduler loop,
      List<Service> services,
      MadeUpApplication application,
      Egress egress,
      BooleanSupplier hasStateOnHost) {
    this.stack = stack;
    this.loop = loop;
    this.services = services;
    this.application = application;
    this.hasStateOnHost = hasStateOnHost;
    this.egress = egress;
    launchNanos = loop.now();
  }

  private Execution ending(Optional<String> error, String output, long nanos) {
    return ending(then -> then.accept(error), output, nanos);
  }

  /** Returns a command that ends some time after its work has called back with its error. */
  private Execution ending(Consumer<Consumer<Optional<String>>> work, String output, long nanos) {
    CompletableFuture<Exit> exit = new CompletableFuture<>();
    long beganNanos = loop.now();
    work.accept(error ->
        loop.schedule(
            loop.now() + nanos,
            () ->
                exit.complete(
                    new Exit(
                        OptionalInt.of(error.isPresent() ? 1 : 0),
                        error.map("error: "::concat).orElse(output)))));
    return new Execution() {
      @Override
      public CompletionStage<Exit> exit() {
        return exit;
      }

      @Override
      public void kill() {
        application.killedAfter(loop.now() - beganNanos);
      }
    };
  }

  @Override
  public Execution runOnHost(List<String> command) {
    if (application.letsTestsHang()) {
      return ending(never -> {}, "", 0);
    }
    return stack.is(Trait.STATE_ON_HOST) && !hasStateOnHost.getAsBoolean()
        ? ending(Optional.of("the token is unknown"), "", stack.run().toNanos())
        : ending(application::runTests, "", stack.run().toNanos());
  }

  private Execution runInService(String line) {
    if (line.equals("switchover")) {
      return ending(application.shop().orElseThrow().switchOver(), "OK", SECOND);
    }
    if (!line.startsWith("export ID=")) {
      return ending(Optional.empty(), application.list(), SECOND / 10);
    }
    boolean isAccepted =
        application.write(line.substring("export ID=".length(), line.indexOf(';')));
    return ending(Optional.of("refused").filter(any -> !isAccepted), "", SECOND / 4);
  }

  @Override
  public List<Container> containers() {
    return services.stream()
        .<Container>map(each ->
            new Container() {
              @Override
              public String service() {
                return each.name();
              }

              @Override
              public Optional<String> node() {
                return Optional.of(each.nodes().get(0));
              }

              @Override
              public Execution run(List<String> command) {
                return runInService(command.get(command.size() - 1));
              }
            })
        .toList();
  }

  @Override
  public List<Status> statuses() {
    return services.stream()
        .map(each ->
            application.hasExited(each.name())
                ? new Status(each.name(), Life.STOPPED, 0, 1, List.of(), false)
                : new Status(
                    each.name(), Life.RUNNING, loop.now() - launchNanos, 0, List.of(), false))
        .toList();
  }

  @Override
  public InterruptedStart interruptStart(String service, int call) {
    Optional<Long> killed = Optional.of(loop.now()).filter(any -> call <= CALLS_AT_START);
    if (stack.trait().isAnyOf(Trait.LOCKED_AT_FIRST_START, Trait.HANGS_AT_FIRST_START)
        && call == 24) {
      application.lock();
    }
    return new InterruptedStart() {
      @Override
      public State advance() {
        return new InterruptedStart.Started();
      }

      @Override
      public Optional<Long> killedAtNanos() {
        return killed;
      }

      @Override
      public int calls() {
        return Math.min(call, CALLS_AT_START);
      }

      @Override
      public void disarm() {}
    };
  }

  @Override
  public void killForGood(String service) {
    application.takeOut(service, Optional.empty());
  }

  @Override
  public void leaveIdle(List<String> stopped) {}

  @Override
  public List<LogEntry> log(String service) {
    return service.equals("db") ? application.log() : List.of();
  }

  @Override
  public CallTaps taps(Optional<String> tests) {
    return application;
  }

  @Override
  public RequestSender sender(Set<String> some) {
    return application;
  }

  @Override
  public Optional<Egress> egress() {
    return Optional.of(egress);
  }
}
