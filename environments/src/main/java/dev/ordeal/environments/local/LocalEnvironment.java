package dev.ordeal.environments.local;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.MissingPrograms;
import dev.ordeal.environments.NodeClock;
import dev.ordeal.environments.NodeLaunch;
import dev.ordeal.environments.Uninterrupted;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.local.link.LinkNetwork;
import dev.ordeal.environments.real.NodeEvents;
import dev.ordeal.environments.stdio.StdioDeployment;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.targetapi.log.Log;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Runs nodes as processes on this machine. Each has its own loopback address, and every link passes
 * through a proxy that can cut it. Needs only Linux, or any Unix for nodes on stdin and stdout.
 */
public final class LocalEnvironment implements Environment {
  private static final Log LOG = Log.of(LocalEnvironment.class);

  /** The directory of the nodes' clocks. */
  private static final String CLOCKS = "clocks";

  /** Several JVMs that start at the same time on a busy machine are slow. */
  private static final Duration START = Duration.ofSeconds(30);

  private final Optional<NodeEvents> events;

  /** Creates the environment. */
  public LocalEnvironment() {
    this.events = Optional.empty();
  }

  LocalEnvironment(NodeEvents events) {
    this.events = Optional.of(events);
  }

  @Override
  public String name() {
    return "local";
  }

  @Override
  public Set<Capability> capabilities() {
    return LocalDeployment.CAPABILITIES;
  }

  @Override
  public Set<Capability> capabilities(Target target) {
    return target.messageProgram().isPresent() ? StdioDeployment.capabilities() : capabilities();
  }

  @Override
  public void check(Target target) throws EnvironmentException {
    if (target.messageProgram().isPresent()) {
      return; // Its nodes need no addresses, so any Unix will do.
    }
    if (!System.getProperty("os.name").equals("Linux") || !Proc.isPresent()) {
      throw new EnvironmentException(
          "environment local needs Linux with /proc, where all of 127.0.0.0/8 is this machine;"
              + " this is "
              + System.getProperty("os.name")
              + ". Use --on docker or --on sim.");
    }
    if (!target.worlds().contains(NodeView.World.LOCAL)) {
      throw EnvironmentException.refusal(
          "target " + target.name() + " cannot run as a local process. Use --on docker.");
    }
    // A dry run: only the program is looked up, and addresses and directories are never used.
    List<String> nodes = target.nodeNames(1);
    try (LoopbackBlock block = LoopbackBlock.take(nodes, target.ports())) {
      Path nowhere = Path.of(System.getProperty("java.io.tmpdir"), "ordeal-check");
      LocalNodeView view =
          new LocalNodeView(
              "check", nodes.get(0), nodes, target.ports(), block, nowhere, OptionalLong.empty());
      Launch launch = NodeLaunch.of(target, view);
      checkProgram(target, launch);
      if (launch.container().isLimited()) {
        throw EnvironmentException.refusal(
            "target "
                + target.name()
                + " limits the memory or processors of its nodes, which needs containers."
                + " Use --on docker.");
      }
      if (launch.peersByName()) {
        OwnHostNames.check(target.name());
      }
    }
  }

  private static void checkProgram(Target target, Launch launch) throws EnvironmentException {
    String program = launch.command().get(0);
    if (program.contains("/")) {
      if (!program.startsWith("/") || Files.isExecutable(Path.of(program))) {
        return;
      }
    } else {
      String path = System.getenv().getOrDefault("PATH", "");
      if (Arrays.stream(path.split(File.pathSeparator, -1))
          .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)))) {
        return;
      }
    }
    throw new EnvironmentException(MissingPrograms.message(target, program));
  }

  @Override
  public Deployment launch(Target target, ClusterPlan plan) throws EnvironmentException {
    return launch(target, plan, LaunchProgress.NONE);
  }

  @Override
  public Deployment launch(Target target, ClusterPlan plan, LaunchProgress progress)
      throws EnvironmentException {
    check(target);
    Optional<MessageProgram> program = target.messageProgram();
    if (program.isPresent()) {
      return StdioDeployment.launch(program.get(), plan, new PipeHost(plan.cluster()));
    }
    if (plan.nodes().size() > LoopbackBlock.MOST_NODES) {
      throw EnvironmentException.refusal(
          "environment local runs at most "
              + LoopbackBlock.MOST_NODES
              + " nodes, not "
              + plan.nodes().size());
    }
    LocalDeployment.Parts parts = build(target, plan);
    try {
      ClientLinks clients = new ClientLinks(target, plan.workload(), parts.block(), parts.links());
      NodeStarter starter = new NodeStarter(parts.ports(), clients, events);
      Map<String, String> problems = starter.start(parts.processes().values(), START);
      if (!problems.isEmpty()) {
        throw new EnvironmentException(
            problems.values().stream()
                .filter(problem -> problem.contains(" not found"))
                .findFirst()
                .map(problem -> problem + MissingPrograms.advice(target))
                .orElse(String.join("; ", problems.values())));
      }
      LOG.info(
          "cluster {} is running: {} on 127.{}.0.1 and up, for clients at 127.{}.201.1 and up",
          plan.cluster(),
          String.join(", ", plan.nodes()),
          parts.block().number(),
          parts.block().number());
      return new LocalDeployment(target, parts, clients, starter);
    } catch (EnvironmentException | IOException | RuntimeException e) {
      throw Uninterrupted.get(() -> abandoned(parts, e, progress));
    } catch (InterruptedException e) {
      EnvironmentException failure = abandoned(parts, e, progress);
      Thread.currentThread().interrupt();
      throw failure;
    }
  }

  /** Creates addresses, directories and links; starts no process. */
  private LocalDeployment.Parts build(Target target, ClusterPlan plan) throws EnvironmentException {
    HarnessId harness = HarnessId.own();
    LoopbackBlock block = LoopbackBlock.take(plan.nodes(), target.ports());
    WorkDirectory directory = null;
    LinkNetwork links = null;
    PortWatcher ports = null;
    Optional<LocalDisks> disks = Optional.empty();
    Map<String, NodeClock> clocks = Map.of();
    try {
      directory = WorkDirectory.create(plan.cluster(), harness);
      links = new LinkNetwork("ordeal-links-" + plan.cluster(), block.links(), plan.seed());
      ports = new PortWatcher(plan.cluster(), links, block, target.ports());
      if (plan.needsDisks()) {
        disks = Optional.of(LocalDisks.create(LocalDisks.in(directory), plan, harness));
      }
      if (plan.setsClocks()) {
        clocks = LocalClocks.create(directory.nodeDirectory(CLOCKS), plan.nodes());
      }
      Map<String, NodeProcess> processes = new LinkedHashMap<>();
      for (String node : plan.nodes()) {
        Path home = directory.nodeDirectory(node);
        LocalNodeView view =
            new LocalNodeView(
                plan.cluster(),
                node,
                plan.nodes(),
                target.ports(),
                block,
                home,
                OptionalLong.empty());
        Launch launch = NodeLaunch.of(target, view);
        Optional<Launch> nextVersion = Optional.empty();
        if (target.upgraded().isPresent()) {
          nextVersion = Optional.of(NodeLaunch.of(target.upgraded().get(), view));
        }
        directory.makeNode(node, launch.files());
        if (launch.peersByName()) {
          String names = view.hosts(target.ports().get(0).name());
          Files.writeString(home.resolve(NodeProcess.HOSTS), "127.0.0.1 localhost\n" + names);
        }
        Map<String, String> variables =
            new HashMap<>(ProcessTags.variables(harness, plan.cluster(), node));
        if (clocks.containsKey(node)) {
          variables.putAll(NodeClock.variables(directory.nodeDirectory(CLOCKS).toString(), node));
        }
        events.ifPresent(watched -> watched.addTo(variables, node));
        processes.put(
            node, new NodeProcess(view, launch, nextVersion, variables, disks, ports::ended));
      }
      return new LocalDeployment.Parts(
          plan.cluster(), harness, block, directory, links, ports, disks, clocks, processes);
    } catch (EnvironmentException | IOException | RuntimeException e) {
      disks.ifPresent(LocalDisks::close);
      if (ports != null) {
        ports.close();
      }
      if (links != null) {
        links.close();
      }
      block.close();
      deleteAfter(directory, e);
      throw failure(e);
    }
  }

  private static void deleteAfter(WorkDirectory directory, Exception failure) {
    try {
      if (directory != null) {
        WriteLimits.deleteWithGroups(directory);
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private static EnvironmentException abandoned(
      LocalDeployment.Parts parts, Exception failure, LaunchProgress progress) {
    progress.failed(nodes -> LocalDeployment.copyLogs(parts, nodes));
    try {
      LocalDeployment.takeDown(parts);
    } catch (EnvironmentException e) {
      failure.addSuppressed(e);
    }
    return failure(failure);
  }

  private static EnvironmentException failure(Exception e) {
    return e instanceof EnvironmentException told
        ? told
        : new EnvironmentException("cannot launch the cluster: " + e.getMessage(), e);
  }

  @Override
  public List<Leftover> leftovers() throws EnvironmentException {
    try {
      return Proc.isPresent() ? LocalLeftovers.find() : List.of();
    } catch (IOException e) {
      throw new EnvironmentException("cannot search for processes of dead trials: " + e, e);
    }
  }
}
