package dev.ordeal.harness.cli;

import dev.ordeal.harness.target.HostAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** What a real stack may run and use on this machine. */
final class HostOptions {
  @Option(
      names = "--share",
      paramLabel = "NAMES",
      description =
          "Hosts that the stack may call thousands of times, or all-hosts, and your own resources that it may use and change: volumes, networks, paths or sockets on Docker; namespaces and external Services on Kubernetes, where secret/NAMESPACE/NAME gives each copy a Secret of the cluster.")
  private String share;

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "On Kubernetes: the kubectl context to use. There is no default.")
  private String context;

  @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
  private CommandLine.Model.CommandSpec spec;

  static final String TESTS =
      "After --, the command that runs your tests on this machine. The stack then runs on Docker, or with --context on Kubernetes.";

  static final String ON =
      "Whether a Compose stack runs in the simulator or on Docker (default: sim, or docker if you give a COMMAND).";

  /**
   * Returns the access, if the user has asked for Docker or a cluster.
   *
   * @param tests the command's last parameters, which count only after {@code --}
   */
  Optional<HostAccess> access(
      Optional<String> on, List<String> tests, Map<String, String> settings) {
    List<String> all = spec.root().commandLine().getParseResult().expandedArgs();
    if (!tests.isEmpty() && all.indexOf("--") != all.size() - tests.size() - 1) {
      throw new CommandLine.UnmatchedArgumentException(spec.commandLine(), tests);
    }
    if (context != null && on.isPresent()) {
      throw new IllegalArgumentException(
          "--context chooses a cluster of Kubernetes: leave out --on");
    }
    if (on.map("docker"::equals).orElse(!tests.isEmpty() || context != null)) {
      return Optional.of(
          new HostAccess(
              tests, settings, Optional.ofNullable(share), Optional.ofNullable(context)));
    }
    if (!tests.isEmpty() || share != null) {
      throw new IllegalArgumentException("--share and a command after -- need --on docker");
    }
    return Optional.empty();
  }

  /** Refuses an environment that has no recovery table. */
  static Optional<String> simOrDocker(String on) {
    if (on != null && !List.of("sim", "docker").contains(on)) {
      throw new IllegalArgumentException("--on: expected sim or docker, found '" + on + "'");
    }
    return Optional.ofNullable(on);
  }
}
