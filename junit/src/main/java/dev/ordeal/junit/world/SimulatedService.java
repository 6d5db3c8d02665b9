package dev.ordeal.junit.world;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.world.Service;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walker.FaultInjector;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Some nodes of a role, as the threads of a test see them. */
record SimulatedService(SimulatedWorld world, Role role, List<String> names) implements Service {
  private static final Duration LOG_LIMIT = Duration.ofMinutes(2);

  @Override
  public String name() {
    return names.size() == 1 ? names.get(0) : role.name();
  }

  @Override
  public List<Service> nodes() {
    return names.stream()
        .<Service>map(node -> new SimulatedService(world, role, List.of(node)))
        .toList();
  }

  @Override
  public Service node(int number) {
    if (number < 1 || number > names.size()) {
      throw new IllegalArgumentException(
          "the nodes of %s are numbered 1 to %s, not %s".formatted(name(), names.size(), number));
    }
    return nodes().get(number - 1);
  }

  @Override
  public String address() {
    return names.stream().map(node -> address(node).toString()).collect(Collectors.joining(","));
  }

  private HostPort address(String node) {
    List<Port> ports = RoleTarget.clientPorts(role.target(), node);
    if (ports.isEmpty()) {
      throw new IllegalStateException(
          name() + " has no port: name it, as in program(…).port(8080)");
    }
    return new HostPort(node, ports.get(0).number());
  }

  @Override
  public String url() {
    HostPort first = address(names.get(0));
    return TargetAbilities.of(role.target())
        .find(Server.class)
        .map(server -> server.url(first))
        .orElse("http://" + first);
  }

  private FaultInjector faults() {
    return world.test().stage().faults();
  }

  private void out(WalkStep.Way way) {
    world.await(then -> faults().out(new WalkStep.Out(way, names), then));
  }

  @Override
  public void kill() {
    out(WalkStep.Way.KILL);
  }

  @Override
  public void powerOff() {
    out(WalkStep.Way.POWER);
  }

  @Override
  public void restart() {
    kill();
    world.await(then -> {
      world.test().logs().forget(names);
      faults().goOn(names, () -> world.test().awaitReady(names, then));
    });
  }

  @Override
  public void pause() {
    out(WalkStep.Way.PAUSE);
  }

  @Override
  public void resume() {
    world.await(then -> faults().goOn(names.stream().filter(faults()::lives).toList(), then));
  }

  @Override
  public void cut() {
    out(WalkStep.Way.CUT);
  }

  @Override
  public void rejoin() {
    world.await(then -> faults().rejoin(names, then));
  }

  @Override
  public void resetConnections() {
    world.await(then -> faults().inject(new WalkStep.Reset(names), then));
  }

  @Override
  public void moveClock(Duration by) {
    world.await(then -> {
      names.forEach(
          node -> world.test().stage().deployment().testBed().shiftClock(node, by.toNanos()));
      faults().note("clock", names, "the time of day has moved by " + by.toMillis() + " ms");
      then.run();
    });
  }

  @Override
  public String awaitLog(String text) {
    RunningTest test = world.test();
    Optional<String> line =
        world.ask(answer -> {
          test.logs().await(names, text, found -> answer.accept(Optional.of(found)));
          test.stage().after(LOG_LIMIT.toNanos(), () -> answer.accept(Optional.empty()));
        });
    if (line.isEmpty()) {
      test.logs().stopWaiting(names);
      throw new AssertionError(
          "%s has printed no line with \"%s\" within %s s"
              .formatted(name(), text, LOG_LIMIT.toSeconds()));
    }
    return line.get();
  }

  @Override
  public String toString() {
    return name();
  }
}
