package dev.ordeal.search;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;

/**
 * Sets that its clients hold, and that lose their elements depending on a shortcut.
 *
 * @param losesWith {@code kept} or {@code new} classes, {@code slow} or {@code exact} polling,
 *     {@code any} or {@code nothing}; with {@code endless}, a read with new classes does not end,
 *     and with {@code stuck} none does; {@code other-trace} is {@code any} with another trace on
 *     kept classes; {@code exact-or-invents} loses as {@code exact} does, and else invents an
 *     element
 */
public record SensitiveTarget(String losesWith) implements Target {
  /** The state of the clients' process. */
  private static final class State {
    /** The simulator calls the initialiser of a kept class; the JVM calls that of a new one. */
    static final boolean IS_KEPT =
        Arrays.toString(new Throwable().getStackTrace()).contains("ClassState");

    static final Map<String, List<Object>> SETS = new HashMap<>();
  }

  /** Runs a node, which does nothing. */
  public static void main(String[] arguments) throws InterruptedException {
    Thread.sleep(Long.MAX_VALUE);
  }

  private static boolean pollsSlowly() {
    long begun = System.nanoTime();
    for (int i = 0; i < 50; i++) {
      LockSupport.parkNanos(100_000);
    }
    return System.nanoTime() - begun > 20_000_000;
  }

  private static boolean computesEndlessly() {
    while (!Thread.interrupted()) {
      State.SETS.put("work", List.of(BigInteger.TEN.pow(100_000)));
      LockSupport.parkNanos(1);
    }
    return false;
  }

  private boolean loses() {
    return switch (losesWith) {
      case "kept" -> State.IS_KEPT;
      case "new" -> !State.IS_KEPT;
      case "endless" -> !State.IS_KEPT && computesEndlessly();
      case "stuck" -> computesEndlessly();
      case "slow" -> pollsSlowly();
      case "exact", "exact-or-invents" -> !pollsSlowly();
      case "other-trace" -> {
        LockSupport.parkNanos(State.IS_KEPT ? 20_000_000 : 10_000_000);
        yield true;
      }
      default -> losesWith.equals("any");
    };
  }

  @Override
  public String name() {
    return "sensitive";
  }

  @Override
  public String description() {
    return "notices shortcuts";
  }

  @Override
  public Set<String> functions() {
    return Set.of("add", "read");
  }

  @Override
  public List<Port> ports() {
    return List.of();
  }

  @Override
  public Launch launch(NodeView view) {
    String classes = System.getProperty("java.class.path");
    return Launch.of(List.of("java", "-cp", classes, SensitiveTarget.class.getName()));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public Client client(int process, ClientView view) {
    return new Client() {
      @Override
      public CompletionStage<Completion> invoke(Operation operation) {
        List<Object> set = State.SETS.computeIfAbsent(operation.key(), any -> new ArrayList<>());
        if (operation.f().equals("add")) {
          set.add(operation.value());
          return CompletableFuture.completedFuture(Completion.ok(operation.value()));
        }
        if (losesWith.equals("exact-or-invents") && pollsSlowly()) {
          set.add(-1L - set.size());
        }
        return CompletableFuture.completedFuture(
            Completion.ok(loses() ? List.of() : List.copyOf(set)));
      }

      @Override
      public void close() {}
    };
  }
}
