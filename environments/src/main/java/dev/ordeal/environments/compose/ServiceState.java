package dev.ordeal.environments.compose;

import java.util.List;

/**
 * What a container did when its Compose file was started without clients or faults.
 *
 * @param host its name in the {@link ComposeLayout}
 * @param finished whether it ended with exit code 0
 */
public record ServiceState(
    String host, boolean finished, List<Integer> openPorts, boolean hasTestCommands) {}
