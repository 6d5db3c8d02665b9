package dev.ordeal.runner.owntests;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Containers.Container;
import dev.ordeal.environments.simulated.jvm.SdkParser;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.runner.walk.TestCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The containers of a trial by their names in a scenario, and the test commands in them. */
public final class NamedContainers {
  private static final String HELPER = "helper_";

  private final Map<String, Container> byName = new TreeMap<>();

  public NamedContainers(Containers deployment) {
    Map<String, Integer> replicas = new TreeMap<>();
    for (Container each : deployment.containers()) {
      int number = replicas.merge(each.service(), 1, Integer::sum);
      byName.put(each.service() + (number == 1 ? "" : "#" + number), each);
    }
  }

  public Map<String, Container> byName() {
    return byName;
  }

  Container of(TestCommand command) {
    return byName.get(command.container());
  }

  /** Looks for the commands of all templates. */
  List<TestCommand> commands() {
    List<TestCommand> commands = new ArrayList<>();
    byName.forEach((name, container) ->
        container.executables(TestCommandsTarget.TEMPLATES).stream()
            .sorted()
            .map(path -> path.split("/", 2))
            .filter(path -> !path[0].startsWith(HELPER) && TestCommand.Kind.of(path[1]).isPresent())
            .forEach(path -> commands.add(new TestCommand(name, path[0], path[1]))));
    return commands;
  }

  /** Returns a sentence for each container whose assertions cannot be read. */
  List<String> doubts() {
    return byName.values().stream().flatMap(each -> SdkParser.whyHidden(each).stream()).toList();
  }
}
