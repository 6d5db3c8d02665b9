package dev.ordeal.target.rabbitmq;

import com.rabbitmq.client.AMQP;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Library;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.PublishedFinding;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * A cluster of RabbitMQ, from Debian's package.
 *
 * @param settings how queues are replicated
 */
public record RabbitTarget(Settings settings) implements InstalledTarget, JoiningTarget {
  static final String AMQP = "amqp";
  private static final String DISTRIBUTION = "distribution";

  /** Mirrors all classic queues once the node runs. */
  private static final String MIRROR =
      """
      (until rabbitmqctl -n "$RABBITMQ_NODENAME" --erlang-cookie ordeal set_policy mirrored . \\
        '{"ha-mode":"all","ha-sync-mode":"automatic"}' --apply-to queues; do sleep 1; done) >/dev/null 2>&1 &
      """;

  /** Debian's program in /usr/sbin is a wrapper that insists on its own user and folders. */
  private static final String START =
      "exec \"$(command -v /usr/lib/rabbitmq/bin/rabbitmq-server || echo rabbitmq-server)\"";

  private static final String ERLANG = "-setcookie ordeal +S 1:1 +sbwt none";

  /**
   * Sorts Erlang's code path, largest folders first, because searching it for modules causes half
   * of the system calls of a start. Timers repeat the sort, since RabbitMQ moves its plugins to the
   * front while it boots.
   */
  private static final String SORT_CODE_PATH =
      """
      -eval 'Sizes = [{length(filelib:wildcard([$*], D)), D} || D <- code:get_path()], \
      Path = [D || {_, D} <- lists:sort(Sizes)], \
      [timer:apply_after(Millis, code, add_pathsa, [Path]) || Millis <- [0, 20, 40]]'\
      """;

  /** How queues are replicated. */
  enum Queues {
    /** By Raft. */
    QUORUM,
    /** By mirrors, which RabbitMQ has since removed. */
    MIRRORED
  }

  static final Setting<Queues> QUEUES =
      new Setting<>(
          "queues",
          ValueType.oneOf(Queues.class),
          Queues.QUORUM,
          "Replicate queues by Raft, or by the older mirrors");

  /** With quorum queues. */
  public RabbitTarget() {
    this(Settings.of(QUEUES, ChosenImage.SETTING, FOLDER));
  }

  @Override
  public RabbitTarget with(Settings chosen) {
    return new RabbitTarget(chosen);
  }

  @Override
  public String name() {
    return "rabbitmq";
  }

  @Override
  public String description() {
    return "RabbitMQ from Debian's package; runs the workload queue";
  }

  @Override
  public Optional<String> refusal(String workload) {
    return new Library("com.rabbitmq:amqp-client:5.39.0", "com.rabbitmq.client.Channel")
        .missing("target " + name());
  }

  @Override
  public Set<String> functions() {
    return Set.of("enqueue", "dequeue");
  }

  @Override
  public Set<NodeView.World> worlds() {
    return Set.of(NodeView.World.CONTAINER);
  }

  @Override
  public List<Port> ports() {
    return List.of(
        new Port(AMQP, 5672, Port.Role.CLIENT), new Port(DISTRIBUTION, 25672, Port.Role.PEER));
  }

  /** The nodes join one after another, which takes minutes on a busy machine. */
  @Override
  public Duration startLimit() {
    return Duration.ofMinutes(5);
  }

  @Override
  public Image image() {
    return ChosenImage.of(settings).orElse(Image.debian("rabbitmq-server"));
  }

  @Override
  public List<String> executables() {
    return List.of("rabbitmq-server");
  }

  @Override
  public Launch launch(NodeView view) {
    String start = settings.changes().containsKey(FOLDER.name()) ? "exec rabbitmq-server" : START;
    Launch launch =
        Launch.of("bash", "-c", (settings.get(QUEUES) == Queues.MIRRORED ? MIRROR : "") + start)
            .environment("RABBITMQ_NODENAME", "rabbit@" + view.node())
            .environment("RABBITMQ_MNESIA_BASE", view.dataDirectory())
            .environment("RABBITMQ_CONFIG_FILE", view.configDirectory() + "/rabbitmq.conf")
            .environment("RABBITMQ_LOGS", "-")
            .environment("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", ERLANG)
            .environment("HOME", view.dataDirectory())
            .file("rabbitmq.conf", config(view))
            .withPeersByName();
    if (view.world() == NodeView.World.LOCAL) {
      // A simulated node must not depend on how this machine's own server is set up.
      launch =
          launch
              .environment("ERL_AFLAGS", SORT_CODE_PATH)
              // This halves the system calls for each access to a file.
              .environment("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", ERLANG + " +IOs false")
              .environment("RABBITMQ_LOG_BASE", view.dataDirectory())
              .environment("RABBITMQ_CONF_ENV_FILE", view.configDirectory() + "/rabbitmq-env.conf")
              .environment("RABBITMQ_ENABLED_PLUGINS_FILE", view.dataDirectory() + "/plugins");
    }
    return fromChosenFolder(view, launch);
  }

  private String config(NodeView view) {
    StringBuilder config = new StringBuilder();
    config.append("listeners.tcp.1 = ").append(view.bind(AMQP)).append('\n');
    // Autoheal lets the side with more clients win, and with it that side's list of queues.
    String partitions = settings.get(QUEUES) == Queues.QUORUM ? "pause_minority" : "autoheal";
    config.append("cluster_partition_handling = ").append(partitions).append('\n');
    config.append(
        """
        loopback_users = none
        net_ticktime = 5
        cluster_formation.peer_discovery_backend = classic_config
        cluster_formation.randomized_startup_delay_range.min = 0
        cluster_formation.randomized_startup_delay_range.max = 2
        """);
    for (int i = 0; i < view.nodes().size(); i++) {
      config
          .append("cluster_formation.classic_config.nodes.")
          .append(i + 1)
          .append(" = rabbit@")
          .append(view.nodes().get(i))
          .append('\n');
    }
    return config.toString();
  }

  /** Published by Kyle Kingsbury as "Jepsen: RabbitMQ", 2014. */
  @Override
  public List<PublishedFinding> findings() {
    return List.of(
        new PublishedFinding(
            "rabbitmq-mirrored-queues",
            "confirmed messages are lost when a partition heals",
            "queues",
            "mirrored",
            "quorum",
            new PublishedFinding.RealNodes(
                Map.of(
                    "workload", "queue",
                    "nodes", "3",
                    "nemesis", "partition:one@5s+20s",
                    "time-limit", "30s"))));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(
        () -> Channels.open(view.address(AMQP), settings.get(QUEUES), Map.of()).isReady("ready"));
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return Probe.ask(
        () -> Channels.open(view.address(AMQP), settings.get(QUEUES), Map.of()).version());
  }

  @Override
  public Client client(int process, ClientView view) {
    return new RabbitClient(view.address(AMQP), settings.get(QUEUES), Map.of());
  }

  @Override
  public Target joining() {
    return new JoinedRabbit(this);
  }
}
