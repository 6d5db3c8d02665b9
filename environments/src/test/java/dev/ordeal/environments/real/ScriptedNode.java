package dev.ordeal.environments.real;

import dev.ordeal.environments.FsyncTimes;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node with its disk that notes its actions. A test can make any of them wait or fail. */
final class ScriptedNode implements RealNode, RealDisk {
  final List<String> actions = new CopyOnWriteArrayList<>();

  /** By action, what happens before it. */
  final Map<String, Callable<?>> before = new ConcurrentHashMap<>();

  volatile State state = State.RUNNING;
  volatile boolean keepsWriteLimit;
  volatile boolean survivesKill;

  private final String node;

  ScriptedNode(String node) {
    this.node = node;
  }

  Effect act(String action, State after) {
    try {
      before.getOrDefault(action, () -> null).call();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new CompletionException(e);
    }
    actions.add(action);
    state = after;
    return new Effect(Status.INSTALLED, action);
  }

  @Override
  public String node() {
    return node;
  }

  @Override
  public State state() {
    return state;
  }

  @Override
  public String exit() {
    return "exit code 3";
  }

  @Override
  public Effect start() {
    return act("start", State.RUNNING);
  }

  @Override
  public Effect kill() {
    return survivesKill ? new Effect(Status.REFUSED, "survived") : act("kill", State.ENDED);
  }

  @Override
  public Effect shutDown() {
    return act("shut down", State.ENDED);
  }

  @Override
  public Effect pause() {
    return act("pause", State.PAUSED);
  }

  @Override
  public Effect resume() {
    return act("resume", State.RUNNING);
  }

  @Override
  public Effect killProgram(String program) {
    return act("kill " + program, state);
  }

  @Override
  public Effect startProgram(String program) {
    return act("start " + program, state);
  }

  @Override
  public Effect powerOff(RealDisk disk) {
    return act("power off", State.ENDED);
  }

  @Override
  public Optional<FsyncTimes> limitWrites(RealDisk disk, int writes) {
    if (state == State.ENDED && !keepsWriteLimit) {
      return Optional.empty();
    }
    act("limit " + writes, state);
    return Optional.of(new FsyncTimes(List.of(writes == 0 ? 1L : 250L)));
  }

  @Override
  public boolean keepsWriteLimit() {
    return keepsWriteLimit;
  }

  @Override
  public List<String> run(String... arguments) {
    act(arguments[0], state);
    return List.of("lost");
  }
}
