package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Containers.Exit;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.Exec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One run of a test command in a container. */
final class CommandExecution implements Containers.Execution {

  private static final Duration KILL_LIMIT = Duration.ofSeconds(30);

  /** The engine reports the end of a container later than that of the commands in it. */
  private static final Duration STOP_DELAY = Duration.ofSeconds(5);

  private static final int POLL_MILLIS = 100;

  /** The exit codes of a command that the engine could not start, or has killed. */
  private static final List<Integer> CODES_OF_ENGINE = List.of(-1, 126, 128, 137);

  private static final String KILL =
      """
      while found=$(grep -lsF "$0" /proc/[0-9]*/environ | cut -d/ -f3); [ -n "$found" ]; do
        kill -9 $found || true
      done\
      """;

  private final CommandContainer container;

  /** The name of its SDK folder. All its processes inherit it, so it also identifies them. */
  private final String name = UUID.randomUUID().toString();

  private final CompletableFuture<Exit> exit = new CompletableFuture<>();
  private final StringBuilder output = new StringBuilder();
  private volatile boolean isKilled;

  CommandExecution(CommandContainer container, List<String> command) {
    this.container = container;
    inBackground(() -> exit.complete(new Exit(run(command), output.toString())));
  }

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private void inBackground(Task task) {
    container
        .workers()
        .execute(() -> {
          try {
            task.run();
          } catch (IOException | InterruptedException | RuntimeException e) {
            exit.completeExceptionally(new IllegalStateException(EngineError.of(e), e));
          }
        });
  }

  private OptionalInt run(List<String> command) throws IOException, InterruptedException {
    Optional<InspectContainerResponse> present = container.present();
    if (present.isEmpty()) {
      return OptionalInt.empty();
    }
    String startedAt = present.get().getState().getStartedAt();
    container.folders().add(container.service(), name);
    try {
      int code = exec(present.get().getId(), command);
      boolean mayBeFault = CODES_OF_ENGINE.contains(code) && !isKilled;
      return mayBeFault && hasStopped(startedAt) ? OptionalInt.empty() : OptionalInt.of(code);
    } catch (ConflictException stoppedOrPaused) {
      return OptionalInt.empty();
    } catch (RuntimeException e) {
      if (hasStopped(startedAt)) {
        return OptionalInt.empty();
      }
      throw e;
    }
  }

  private int exec(String id, List<String> command) throws IOException, InterruptedException {
    DockerClient client = container.client();
    Map<String, String> variables = Containers.sdkVariables(Containers.SDK_FOLDER + "/" + name);
    String exec =
        client
            .execCreateCmd(id)
            .withAttachStdout(true)
            .withAttachStderr(true)
            .withEnv(variables.entrySet().stream().map(Object::toString).toList())
            .withCmd(command.toArray(String[]::new))
            .exec()
            .getId();
    try (Tail tail = new Tail()) {
      client.execStartCmd(exec).exec(tail).awaitCompletion();
    }
    // A program may close its output long before it ends.
    while (Boolean.TRUE.equals(client.inspectExecCmd(exec).exec().isRunning())) {
      Thread.sleep(POLL_MILLIS);
    }
    return Optional.ofNullable(client.inspectExecCmd(exec).exec().getExitCodeLong())
        .orElseThrow(() -> new IllegalStateException("the engine did not start it: " + output))
        .intValue();
  }

  private boolean hasStopped(String startedAt) throws InterruptedException {
    for (long waited = 0; waited < STOP_DELAY.toMillis(); waited += POLL_MILLIS) {
      Optional<InspectContainerResponse> present = container.present();
      if (present.isEmpty()) {
        return true;
      }
      InspectContainerResponse.ContainerState state = present.get().getState();
      // A pause can keep a program from starting, but only one that is in force already.
      if (!startedAt.equals(state.getStartedAt())
          || !("running".equals(state.getStatus())
              || (waited > 0 && "paused".equals(state.getStatus())))) {
        return true;
      }
      Thread.sleep(POLL_MILLIS);
    }
    return false;
  }

  @Override
  public CompletionStage<Exit> exit() {
    return exit;
  }

  @Override
  public String outputSoFar() {
    synchronized (output) {
      return output.toString();
    }
  }

  /** The engine cannot kill a command, so a helper that sees the container's processes does. */
  @Override
  public void kill() {
    isKilled = true;
    inBackground(() -> {
      Optional<InspectContainerResponse> present = container.present();
      if (present.isEmpty()) {
        return;
      }
      String helper = container.helpers().besideProcessesOf(present.get().getId());
      try {
        while (!exit.isDone()) { // It may not have begun yet.
          new Exec(container.client()).run(helper, KILL_LIMIT, List.of("sh", "-c", KILL, name));
          Thread.sleep(POLL_MILLIS);
        }
      } finally {
        container.helpers().remove(helper);
      }
    });
  }

  private final class Tail extends ResultCallback.Adapter<Frame> {
    @Override
    public void onNext(Frame frame) {
      synchronized (output) {
        output.append(new String(frame.getPayload(), StandardCharsets.UTF_8));
        if (output.length() > 2 * Containers.OUTPUT_CHARS) {
          output.delete(0, output.length() - Containers.OUTPUT_CHARS);
        }
      }
    }
  }
}
