package org.example.standby;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.JsonRegisterClient;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TextConnection;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.RefusedException;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A primary with passive standbys. The clients' memory stands for their shared storage. */
public final class StandbyTarget implements Target {
  private static final Setting<Integer> RESTART =
      new Setting<>("restart", ValueType.whole(0, 10_000), 0, "Seconds that a restart takes");
  private static final Setting<Boolean> TAKEOVER =
      new Setting<>("takeover", ValueType.flag(), true, "Whether a standby ever takes over");
  private static final Setting<Integer> LEASE =
      new Setting<>("lease", ValueType.whole(0, 10_000), 0, "Seconds until a standby takes over");
  private static final Setting<Boolean> HOT =
      new Setting<>("hot", ValueType.flag(), false, "Whether standbys serve reads");
  private static final Setting<Boolean> PICKY =
      new Setting<>("picky", ValueType.flag(), false, "Whether a node refuses to start with -ea");

  private static final Setting<Integer> START =
      new Setting<>("start", ValueType.whole(0, 10_000), 0, "Seconds that the first start takes");
  private static final Setting<Boolean> HANGS =
      new Setting<>("hangs", ValueType.flag(), false, "Whether a restart loops inside the JDK");
  private static final Setting<String> RACE =
      new Setting<>(
          "race", ValueType.oneOf("none", "start", "restart"), "none", "When two threads race");

  /** Writes of this key are acknowledged and dropped. No workload uses it. */
  private static final String LOST_KEY = "lost";

  private final Settings settings;
  private final Map<String, String> registers = new ConcurrentHashMap<>();
  private volatile String leaseHolder = "n1";
  private volatile long leasedAt;

  public StandbyTarget() {
    this(Settings.of(RESTART, TAKEOVER, LEASE, HOT, PICKY, START, HANGS, RACE));
  }

  private StandbyTarget(Settings settings) {
    this.settings = settings;
  }

  @Override
  public Settings settings() {
    return settings;
  }

  @Override
  public StandbyTarget with(Settings chosen) {
    return new StandbyTarget(chosen);
  }

  @Override
  public String name() {
    return "standby";
  }

  @Override
  public String description() {
    return "only the first running node serves";
  }

  @Override
  public boolean storesAnyValue() {
    return true;
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port("client", StandbyServer.PORT, Port.Role.CLIENT));
  }

  @Override
  public Launch launch(NodeView view) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                view.dataDirectory(),
                "" + settings.get(RESTART),
                "" + settings.get(PICKY),
                "" + settings.get(START),
                "" + settings.get(HANGS)));
    view.nodes()
        .subList(0, view.nodes().indexOf(view.node()))
        .forEach(node -> arguments.add(view.dial(node, "client").host()));
    boolean races = !settings.get(RACE).equals("none");
    if (races) {
      arguments.add(0, "" + settings.get(RACE).equals("restart"));
    }
    ClassPath classes = ClassPath.of().withClassesOf(StandbyServer.class);
    return Launch.of(
        JavaProgram.of(classes, (races ? RacyStart.class : StandbyServer.class).getName())
            .arguments(arguments.toArray(String[]::new))
            .command(view));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> {
      try (TextConnection node = new TextConnection(view.address("client"))) {
        return !node.ask("active").isEmpty();
      }
    });
  }

  @Override
  public Client client(int process, ClientView view) {
    boolean mayLead = settings.get(TAKEOVER) || view.nodes().indexOf(view.node()) == 0;
    return new JsonRegisterClient<TextConnection>() {
      @Override
      protected TextConnection connect() throws IOException {
        return new TextConnection(view.address("client"));
      }

      @Override
      protected String read(TextConnection node, String key) throws Exception {
        ask(node, settings.get(HOT));
        return registers.get(key);
      }

      @Override
      protected void write(TextConnection node, String key, String value) throws Exception {
        ask(node, false);
        if (!key.equals(LOST_KEY)) {
          registers.put(key, value);
        }
      }

      @Override
      protected boolean compareAndSet(
          TextConnection node, String key, String expected, String value) throws Exception {
        ask(node, false);
        return expected == null
            ? registers.putIfAbsent(key, value) == null
            : registers.replace(key, expected, value);
      }

      private void ask(TextConnection node, boolean standbyServes)
          throws IOException, RefusedException {
        if (!(node.ask("active").equals("true") && mayLead) && !standbyServes) {
          throw new RefusedException("a standby");
        }
        if (!view.node().equals(leaseHolder)
            && System.nanoTime() - leasedAt < TimeUnit.SECONDS.toNanos(settings.get(LEASE))) {
          throw new RefusedException("another node has the lease");
        }
        leaseHolder = view.node();
        leasedAt = System.nanoTime();
      }
    };
  }
}
