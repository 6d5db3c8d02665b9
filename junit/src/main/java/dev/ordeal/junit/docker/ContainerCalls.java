package dev.ordeal.junit.docker;

import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.environments.simulated.jvm.ContainerNode;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.Execution;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Answers the calls about an existing container, and about the commands that run in it. */
final class ContainerCalls {
  private record Command(TestContainer container, Exec exec) {}

  private final SimulatedEngine.Run run;
  private final Map<String, Command> commands = new HashMap<>();
  private final Map<String, Execution> executions = new HashMap<>();

  ContainerCalls(SimulatedEngine.Run run) {
    this.run = run;
  }

  EngineResponse answer(TestContainer container, String call, EngineRequest request)
      throws IOException, Unsupported {
    ContainerNode node = container.node();
    if (call.matches("POST (exec|kill|pause|unpause)") && !node.isRunning()) {
      return EngineResponse.error(409, "container " + node.name() + " is not running");
    }
    return switch (call) {
      case "GET json" -> EngineResponse.of(container.inspect());
      case "GET logs" -> new EngineResponse(200, logs(container, request));
      case "GET archive" ->
          new ContainerFiles(node.linux()).get(request.parameter("path").orElse("/"));
      case "PUT archive" ->
          new ContainerFiles(node.linux())
              .put(request.parameter("path").orElse("/"), request.body());
      case "POST start" -> node.isRunning() ? EngineResponse.UNCHANGED : after(container::start);
      case "POST stop" ->
          node.isRunning() ? stop(container, request, () -> {}) : EngineResponse.UNCHANGED;
      case "POST restart" -> stop(container, request, container::start);
      case "POST kill" -> signal(container, request.parameter("signal").orElse("KILL"));
      case "POST pause" -> after(node::pause);
      case "POST unpause" -> after(node::resume);
      case "POST wait" ->
          EngineResponse.once(
              () -> !node.isRunning(),
              () ->
                  EngineResponse.bytes(
                      EngineResponse.object().put("StatusCode", node.exitCode().orElse(0))));
      case "POST exec" -> createCommand(container, request.json());
      default ->
          throw new Unsupported(
              "Docker's call '" + call + "' for the container " + container.description());
    };
  }

  private static EngineResponse.Body logs(TestContainer container, EngineRequest request)
      throws Unsupported {
    if (request.has("timestamps")
        || !request.parameter("since").orElse("0").equals("0")
        || !request.parameter("tail").orElse("all").equals("all")) {
      throw new Unsupported("Reading a log with 'timestamps', 'since' or 'tail'");
    }
    boolean follows = request.has("follow");
    return container
        .output()
        .reader(
            request.has("stdout"),
            request.has("stderr"),
            () -> follows && container.node().isRunning());
  }

  private static EngineResponse after(Runnable action) {
    action.run();
    return EngineResponse.DONE;
  }

  private static EngineResponse signal(TestContainer container, String signal) throws Unsupported {
    if (!signal.matches("(SIG)?KILL|9")) {
      throw new Unsupported("Sending the signal " + signal + " to a container");
    }
    return after(container::kill);
  }

  private EngineResponse stop(TestContainer container, EngineRequest request, Runnable then) {
    long deadline =
        run.now()
            + Duration.ofSeconds(Long.parseLong(request.parameter("t").orElse("10"))).toNanos();
    container.terminate();
    return new EngineResponse(
        EngineResponse.DONE.status(),
        () -> {
          if (container.node().isRunning() && run.now() < deadline) {
            return Optional.of(new byte[0]);
          }
          container.kill();
          then.run();
          return Optional.empty();
        });
  }

  private EngineResponse createCommand(TestContainer container, JsonNode settings) {
    for (String key : List.of("AttachStdin", "Privileged", "Tty")) {
      if (settings.path(key).asBoolean(false)) {
        container
            .node()
            .linux()
            .note("unlike on Docker, " + key + " has no effect on a command in a container");
      }
    }
    ImageConfig asked = ImageConfig.of(settings);
    if (container.node().isPaused()) {
      return EngineResponse.error(409, "container " + container.node().name() + " is paused");
    }
    String id = "exec" + commands.size();
    commands.put(
        id,
        new Command(
            container,
            new Exec(asked.command(), asked.variables(), asked.user(), asked.workingFolder())));
    return EngineResponse.of(EngineResponse.object().put("Id", id));
  }

  EngineResponse startCommand(String id) {
    Command command = commands.get(id);
    if (command == null || !command.container().node().isRunning()) {
      return EngineResponse.error(409, "no container runs for " + id);
    }
    Execution execution = command.container().node().linux().exec(command.exec(), code -> {});
    executions.put(id, execution);
    return EngineResponse.once(
        () -> execution.exitCode().isPresent(),
        () -> {
          ContainerOutput output = new ContainerOutput();
          output.add(ContainerOutput.STDOUT, execution.output());
          output.add(ContainerOutput.STDERR, execution.errors());
          return output.reader(true, true, () -> false).next().orElseThrow();
        });
  }

  EngineResponse inspectCommand(String id) {
    ObjectNode state =
        EngineResponse.object().put("ID", id).put("Running", executions.containsKey(id));
    if (executions.containsKey(id)) {
      executions
          .get(id)
          .exitCode()
          .ifPresent(code -> state.put("Running", false).put("ExitCode", code));
    }
    return EngineResponse.of(state);
  }
}
