package dev.ordeal.target.ratis;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.JavaImage;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.target.raft.NamedNodes;
import dev.ordeal.target.raft.RaftClient;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * A cluster of small servers that replicate a map with Apache Ratis, as published on Maven Central.
 *
 * @param settings the version on trial, how clients read, and when a silent leader is given up
 */
public record RatisTarget(Settings settings) implements Target {
  private static final int HEAP_MEGABYTES = 192;

  private static final Setting<String> VERSION =
      new Setting<>(
          "version",
          ValueType.of("VERSION", RatisTarget::version, same -> same),
          "3.3.0",
          "Version of the library, from Maven Central");

  private static final Setting<String> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf("linearizable", "lease", "leader", "local", "log"),
          "linearizable",
          "Read linearizably, by lease, from the leader's memory (the library's default) or the"
              + " node's, or by a replicated command");

  private static final Setting<Integer> TIMEOUT =
      new Setting<>(
          "timeout",
          ValueType.whole(50, 30_000),
          150,
          "After how many ms without a leader a follower wants to be elected, at the earliest");

  /** The newest version, with linearizable reads. */
  public RatisTarget() {
    this(Settings.of(VERSION, READS, TIMEOUT));
  }

  @Override
  public RatisTarget with(Settings chosen) {
    return new RatisTarget(chosen);
  }

  private static String version(String text) {
    if (!text.matches("3\\.\\d{1,3}\\.\\d{1,3}")) {
      throw new IllegalArgumentException("expected a version such as 3.3.0, found '" + text + "'");
    }
    return text;
  }

  @Override
  public String name() {
    return "ratis";
  }

  @Override
  public String description() {
    return "A map replicated by Apache Ratis, downloaded from Maven Central";
  }

  @Override
  public String version() {
    return settings.get(VERSION);
  }

  @Override
  public boolean storesAnyValue() {
    return true;
  }

  @Override
  public List<Port> ports() {
    return NamedNodes.ports();
  }

  private ClassPath classPath() {
    return ClassPath.maven(
            "org.apache.ratis:ratis-server:" + version(),
            "org.apache.ratis:ratis-grpc:" + version(),
            "org.apache.ratis:ratis-metrics-default:" + version(),
            "org.slf4j:slf4j-simple:2.0.17")
        .withClassesOf(RatisTarget.class);
  }

  @Override
  public Image image() {
    return JavaImage.of("ordeal/ratis:" + version(), classPath());
  }

  @Override
  public Launch launch(NodeView view) {
    JavaProgram server =
        JavaProgram.of(classPath(), "dev.ordeal.target.ratis.node.RatisServer")
            .heap(HEAP_MEGABYTES)
            .property("org.slf4j.simpleLogger.logFile", "System.out");
    return NamedNodes.launch(view, server, settings);
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return leaders(view).thenApply(leaders -> true);
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return RaftClient.leaders(view, NamedNodes.CLIENT);
  }

  @Override
  public Client client(int process, ClientView view) {
    return new RaftClient(view, NamedNodes.CLIENT, "read");
  }
}
