package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.Deployment;
import dev.ordeal.harness.TrialListener;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of a cluster whose environment is not there any more. */
class LaunchedClusterTests {
  @Test
  void an_environment_that_is_gone_fails_no_trial(@TempDir Path logs) {
    List<String> calls = new ArrayList<>();
    List<String> said = new ArrayList<>();
    Deployment gone =
        deployment(method -> {
          calls.add(method);
          throw new IllegalStateException("no such socket");
        });
    TrialListener listener =
        new TrialListener() {
          @Override
          public void said(String line) {
            said.add(line);
          }
        };

    new LaunchedCluster(gone, logs, Inspection.NONE, "./ordeal clean --engines a", listener)
        .close();

    assertThat(calls).containsExactly("freeze", "collectLogs", "close");
    assertThat(said)
        .containsExactly(
            "cannot stop the nodes to collect their logs: no such socket",
            "cannot collect the nodes' logs: no such socket",
            "no such socket; run ./ordeal clean --engines a to remove the rest");
  }

  /** Docker's client, and whatever waits for a process, would fail at once. */
  @Test
  void an_interrupted_thread_removes_the_cluster_first(@TempDir Path logs) {
    List<String> calls = new ArrayList<>();
    Deployment deployment =
        deployment(method -> calls.add(method + " " + Thread.currentThread().isInterrupted()));

    Thread.currentThread().interrupt();
    new LaunchedCluster(deployment, logs, Inspection.NONE, "", TrialListener.NONE).close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(calls).containsExactly("freeze false", "collectLogs false", "close false");
  }

  private static Deployment deployment(Consumer<String> called) {
    return (Deployment)
        Proxy.newProxyInstance(
            Deployment.class.getClassLoader(),
            new Class<?>[] {Deployment.class},
            (proxy, method, arguments) -> {
              called.accept(method.getName());
              return null;
            });
  }
}
