package dev.ordeal.target.galera;

import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Library;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.PreparingTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.PublishedFinding;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TransactionalTarget;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.target.sql.Isolation;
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
 * MariaDB with Galera, from Debian's packages: every node takes writes.
 *
 * @param settings how transactions are isolated, whether reads wait for earlier writes, and when
 *     commits are written to disk
 */
public record GaleraTarget(Settings settings)
    implements InstalledTarget,
        JoiningTarget,
        PreparingTarget,
        SearchableTarget,
        TransactionalTarget {
  static final String SQL = "sql";
  private static final String REPLICATION = "replication";

  /**
   * Starts a server. A restarted one first finds the last transaction on its disk, as the script
   * {@code galera_recovery} of the package does.
   */
  private static final String SCRIPT =
      """
      data=$1 address=$2 node=$3 first=$4 nodes=$5 flush=$6 sizes=$7
      server() {
        exec mariadbd --no-defaults $sizes --datadir="$data/db" --socket="$data/sql.sock" \\
          --bind-address="$address" --skip-grant-tables --skip-name-resolve --max-connections=300 \\
          --binlog-format=ROW --innodb-autoinc-lock-mode=2 --innodb-buffer-pool-size=32M \\
          --innodb-flush-log-at-trx-commit="$flush" \\
          --wsrep-on=ON --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-cluster-name=ordeal \\
          --wsrep-node-name="$node" --wsrep-node-address="$address" --wsrep-sst-method=rsync "$@"
      }
      members=gcomm://$nodes
      position=
      if [ -e "$data/created" ]; then
        position=$(server --wsrep-cluster-address=gcomm:// --wsrep-recover 2>&1 |
          sed -n 's/.*Recovered position: *//p' | tail -n 1)
      else
        [ -d "$data/db/mysql" ] || mariadb-install-db --no-defaults --datadir="$data/db" --skip-test-db >/dev/null
        touch "$data/created" && sync "$data"
        if [ "$node" = "$first" ]; then
          members=gcomm://
        else
          until (exec 3<>"/dev/tcp/$first/4567") 2>/dev/null; do sleep 0.3; done
        fi
      fi
      server --wsrep-cluster-address="$members" ${position:+--wsrep-start-position="$position"}
      """;

  /** Small files, which make simulated starts and state transfers cheap. */
  private static final String SMALL_LOG = "--innodb-log-file-size=4M";

  private static final String SMALL_CACHE = "--wsrep-provider-options=gcache.size=4M";

  static final Setting<Isolation> ISOLATION =
      new Setting<>(
          "isolation",
          ValueType.oneOf(Isolation.class),
          Isolation.REPEATABLE_READ,
          "How transactions are isolated");

  static final Setting<Boolean> WAIT =
      new Setting<>(
          "sync-wait",
          ValueType.flag(),
          true,
          "Let reads wait until their node has applied earlier writes (wsrep_sync_wait)");

  private static final Setting<String> FLUSH =
      new Setting<>(
          "flush",
          ValueType.oneOf("commit", "second"),
          "commit",
          "Write the log to disk at every commit, or once a second"
              + " (innodb_flush_log_at_trx_commit)");

  /** With MariaDB's default isolation, reads that are not stale, and durable commits. */
  public GaleraTarget() {
    this(Settings.of(ISOLATION, WAIT, FLUSH, ChosenImage.SETTING, FOLDER));
  }

  @Override
  public GaleraTarget with(Settings chosen) {
    return new GaleraTarget(chosen);
  }

  @Override
  public String name() {
    return "galera";
  }

  @Override
  public String description() {
    return "MariaDB with Galera from Debian's packages, all nodes take writes";
  }

  @Override
  public Optional<String> refusal(String workload) {
    return new Library("org.mariadb.jdbc:mariadb-java-client:4.0.0", "org.mariadb.jdbc.Driver")
        .missing("target " + name());
  }

  @Override
  public Set<String> functions() {
    return Set.of("read", "write", "cas", "transfer", "txn");
  }

  @Override
  public boolean storesAnyValue() {
    return true;
  }

  @Override
  public Set<NodeView.World> worlds() {
    return Set.of(NodeView.World.CONTAINER);
  }

  @Override
  public List<Port> ports() {
    return List.of(
        new Port(SQL, 3306, Port.Role.CLIENT), new Port(REPLICATION, 4567, Port.Role.PEER));
  }

  /** The nodes join one after another, and each copies all data: minutes on a busy machine. */
  @Override
  public Duration startLimit() {
    return Duration.ofMinutes(5);
  }

  @Override
  public Image image() {
    return ChosenImage.of(settings).orElse(Image.debian("mariadb-server", "galera-4", "rsync"));
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of();
  }

  /** A walk may stop all nodes, one after the other. */
  @Override
  public Optional<String> unpromised(Fault fault) {
    return Optional.of("once all nodes have stopped, an operator may have to bootstrap one")
        .filter(any -> List.of("kill", "power", "restarts", "shutdown").contains(fault.family()));
  }

  @Override
  public List<String> executables() {
    return List.of("mariadbd", "mariadb-install-db", "wsrep_sst_rsync");
  }

  @Override
  public Launch launch(NodeView view) {
    boolean isSimulated = view.world() == NodeView.World.LOCAL;
    Launch launch =
        Launch.of(
                "bash",
                "-c",
                SCRIPT,
                "galera",
                view.dataDirectory(),
                view.bind(SQL).host(),
                view.node(),
                view.nodes().get(0),
                String.join(",", view.nodes()),
                settings.get(FLUSH).equals("commit") ? "1" : "0",
                isSimulated ? SMALL_LOG + " " + SMALL_CACHE : "")
            .user("mysql")
            .withPeersByName();
    return fromChosenFolder(
        view,
        isSimulated
            ? launch.preparedBy(
                "mariadb-install-db --no-defaults --datadir=$1/db --skip-test-db " + SMALL_LOG)
            : launch);
  }

  /** Both were published with "Jepsen: MariaDB Galera Cluster 12.1.2", 2026. */
  @Override
  public List<PublishedFinding> findings() {
    return List.of(
        new PublishedFinding(
            "galera-lost-update",
            "a transaction overwrites what another one has committed",
            "isolation",
            "repeatable-read",
            "serializable",
            new PublishedFinding.RealNodes(
                Map.of("workload", "bank", "nodes", "3", "nemesis", "none", "time-limit", "10s"))),
        new PublishedFinding(
            "galera-lazy-flush",
            "committed transactions are lost when all nodes are killed",
            "flush",
            "second",
            "commit",
            new PublishedFinding.RealNodes(
                Map.of(
                    "workload", "set",
                    "nodes", "3",
                    // A kill just after a flush loses nothing, and a restart can take 10 s.
                    "nemesis", "kill:all@5s+1s,kill:all@20s+1s,kill:all@35s+1s",
                    "time-limit", "40s"))));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> new Galera(view, false).isReady());
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return Probe.ask(() -> new Galera(view, false).version());
  }

  @Override
  public Client client(int process, ClientView view) {
    return new Galera(view, settings.get(WAIT)).client(view.workload(), settings.get(ISOLATION));
  }

  /** Stronger levels hold only among the transactions of one node. */
  @Override
  public Optional<String> promisedLevel() {
    return Optional.of("read-committed");
  }

  @Override
  public Target joining() {
    return new JoinedGalera(this);
  }
}
