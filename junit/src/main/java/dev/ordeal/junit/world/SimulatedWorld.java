package dev.ordeal.junit.world;

import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The world as the threads of a test see it: each call waits while the scheduler carries it out.
 */
record SimulatedWorld(RunningTest test) implements World {
  private static final long FIRST_PAUSE_NANOS = 50_000_000L;
  private static final long LONGEST_PAUSE_NANOS = 5_000_000_000L;

  /** Lets the scheduler's thread do something, and waits for the answer that it gives. */
  <T> T ask(Consumer<Consumer<T>> task) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    test.execute(() -> {
      try {
        task.accept(answer::complete);
      } catch (RuntimeException e) {
        answer.completeExceptionally(e);
      }
    });
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw new IllegalStateException(e.getCause().getMessage()); // With the stack of the test.
    }
  }

  /** Runs a task on the scheduler's thread, and waits until it calls back. */
  void await(Consumer<Runnable> task) {
    this.<Boolean>ask(answer -> task.accept(() -> answer.accept(true)));
  }

  @Override
  public Service start(Role role) {
    await(then -> test.start(role, then));
    return new SimulatedService(this, role, role.nodeNames());
  }

  @Override
  public Service service(AutoCloseable container) {
    try {
      String id =
          String.valueOf(container.getClass().getMethod("getContainerId").invoke(container));
      Role role = ask(answer -> answer.accept(test.roleOf(id)));
      return new SimulatedService(this, role, role.nodeNames());
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "service takes a container of Testcontainers, not a " + container.getClass().getName(),
          e);
    }
  }

  @Override
  public void faults(Service... victims) {
    if (victims.length == 0 && !test.hasLinksBetweenNodes()) {
      faults("kill,pause,reset,vanish,shutdown"); // A cut or a delay spares the links to the test.
    } else {
      World.super.faults(victims);
    }
  }

  @Override
  public void faults(String faults, Service... victims) {

    List<TestFault> harms =
        Stream.of(faults.split(",", -1)).map(String::strip).map(TestFault::named).toList();
    List<List<String>> services = Stream.of(victims).map(SimulatedWorld::names).toList();
    await(then -> {
      test.allowFaults(harms, services.isEmpty() ? test.aimAtAll() : services);
      then.run();
    });
  }

  private static List<String> names(Service service) {
    return service.nodes().stream().map(Service::name).toList();
  }

  @Override
  public void excuseConnectionErrors() {
    await(then -> {
      test.excuseConnectionErrors();
      then.run();
    });
  }

  @Override
  public void heal() {
    await(test::heal);
  }

  @Override
  public void hold(Service from, Service to) {
    // With back-off, the other direction would stop too, and the release would come late.
    for (Service each : List.of(from, to)) {
      names(each).forEach(test.stage().deployment().testBed()::endBackOff);
    }
    await(then -> test.stage().faults().hold(names(from), names(to), then));
  }

  @Override
  public void release(Service from, Service to) {
    await(then -> test.stage().faults().release(names(from), names(to), then));
  }

  @Override
  public void eventually(Duration limit, Check check) {
    test.stage().deployment().retransmit();
    long end = test.stage().now() + limit.toNanos();
    for (long pause = FIRST_PAUSE_NANOS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS)) {
      try {
        check.run();
        return;
      } catch (AssertionError | Exception e) {
        if (test.stage().now() >= end) {
          throw e instanceof AssertionError failed
              ? failed
              : new AssertionError("the check still throws after " + limit.toSeconds() + " s", e);
        }
      }
      long nanos = Math.min(pause, end - test.stage().now());
      await(then -> test.stage().after(nanos, then));
    }
  }
}
