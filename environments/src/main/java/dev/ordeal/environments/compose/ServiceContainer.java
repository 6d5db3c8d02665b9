package dev.ordeal.environments.compose;

import dev.ordeal.environments.simulated.container.ContainerDefinition;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.ComposeValues;
import dev.ordeal.simulator.linux.ContainerOptions;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.Ulimit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Turns the keys of a service into the settings of a simulated container. */
record ServiceContainer(ComposeService service) {
  /** Applies its keys, except for mounts and networks. */
  void applyTo(ContainerDefinition container) {
    container
        .command(service.entryPoint(), service.command())
        .user(service.text("user"))
        .folder(service.text("working_dir"))
        .stopSignal(service.text("stop_signal"))
        .readOnly(service.keys().path("read_only").asBoolean(false))
        .init(service.keys().path("init").asBoolean(false))
        .health(service.health())
        .options(options());
    ComposeValues.entries(service.keys().path("environment"))
        .forEach((variable, value) -> container.variable(variable, ComposeValues.text(value)));
  }

  private ContainerOptions options() {
    Map<Ulimit, Ulimit.Limit> limits = new TreeMap<>();
    ComposeValues.entries(service.keys().path("ulimits"))
        .forEach((resource, limit) ->
            limits.put(
                ContainerDefinition.ulimit(resource),
                new Ulimit.Limit(
                    limit.path("soft").asLong(limit.asLong(0)),
                    limit.path("hard").asLong(limit.asLong(0)))));
    return new ContainerOptions(
        ComposeValues.texts(service.keys().path("group_add")),
        limits,
        service.text("domainname"),
        service.keys().path("tty").asBoolean(false),
        service.keys().path("stdin_open").asBoolean(false));
  }

  List<Exec> startHooks() {
    return service.keys().path("post_start").valueStream().map(ServiceContainer::hook).toList();
  }

  private static Exec hook(JsonNode hook) {
    Map<String, String> variables = new TreeMap<>();
    ComposeValues.entries(hook.path("environment"))
        .forEach((variable, value) ->
            ComposeValues.text(value).ifPresent(text -> variables.put(variable, text)));
    return new Exec(
        ComposeValues.command(hook.path("command")).orElse(List.of()),
        variables,
        ComposeValues.text(hook.path("user")),
        ComposeValues.text(hook.path("working_dir")));
  }
}
