package dev.ordeal.node.server;

import dev.ordeal.node.config.ClusterSecret;
import dev.ordeal.node.config.NodeConfig;
import dev.ordeal.node.eventual.EventualOutcome;
import dev.ordeal.node.eventual.EventualSettings;
import dev.ordeal.node.paxos.Input;
import dev.ordeal.node.paxos.NodeCore;
import dev.ordeal.node.paxos.NodeSettings;
import dev.ordeal.node.paxos.NodeStatus;
import dev.ordeal.node.paxos.Now;
import dev.ordeal.node.paxos.Output;
import dev.ordeal.node.paxos.ReadSettings;
import dev.ordeal.node.paxos.Retention;
import dev.ordeal.node.paxos.Timing;
import dev.ordeal.node.policy.Policies;
import dev.ordeal.node.ring.Hash;
import dev.ordeal.node.storage.Disk;
import dev.ordeal.node.store.Outcome;
import dev.ordeal.node.trace.TraceWriter;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node: starts, connects and stops its parts. */
public final class NodeServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NodeServer.class);
  private static final long LEADER_WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final NodeConfig config;
  private final Policies policies;
  private final boolean hasTags;
  private final NodeMetrics metrics = new NodeMetrics();
  private final PendingCalls<Outcome> calls = new PendingCalls<>();
  private final PendingCalls<EventualOutcome> eventualCalls = new PendingCalls<>();
  private final CompletableFuture<Ending> ended = new CompletableFuture<>();
  private final LeaderChangeLogger leaders = new LeaderChangeLogger();
  private final HttpFront http;
  private final Optional<HttpFront> admin;
  private final NodeCore core;
  private final CoreLoop loop;
  private final LogWriter writer;
  private final PeerNetwork network;
  private final TraceWriter trace;
  private Thread loopThread;
  private Thread writerThread;
  private long watchedAt;
  private volatile Optional<String> halted = Optional.empty();

  private NodeServer(
      NodeConfig config,
      Policies policies,
      HttpFront http,
      Optional<HttpFront> admin,
      ServerSocket peers,
      NodeRecovery boot)
      throws IOException {
    this.config = config;
    this.policies = policies;
    this.hasTags = boot.hasTags();
    this.http = http;
    this.admin = admin;
    long incarnation = boot.wal().incarnation();
    this.network =
        new PeerNetwork(
            peers,
            Handshake.create(config.format(), config.cluster(), config.node(), incarnation),
            secret(config),
            config.peers(),
            policies.links(),
            this::receive,
            this::refused);
    this.trace =
        config.trace().isPresent() ? TraceWriter.open(config.trace().get()) : TraceWriter.none();
    this.core = core(config, policies, boot);
    this.loop = new CoreLoop(this::step, new OutputSink(), NodeServer::now);
    this.writer =
        new LogWriter(
            boot.wal(), config.format(), this::durable, cause -> halt("log", cause), metrics);
  }

  /**
   * Starts a node, which serves clients when this method returns.
   *
   * @param policies the policies for the planted bug in the configuration, if there is one
   * @throws StartException if a port is taken or the log is refused
   */
  public static NodeServer start(NodeConfig config, Policies policies) throws StartException {
    return start(config, policies, null, 0);
  }

  /**
   * Closes this node and starts it again, with the incarnation that its peers demand.
   *
   * @throws StartException if a port is taken or the log is refused
   */
  public NodeServer restart(Ending.Outdated outdated) throws StartException {
    LOG.info("the peers know a later incarnation of this node; starting again");
    close();
    return start(config, policies, null, outdated.next());
  }

  /** Starts a node on a given disk; null opens the configured data directory. */
  static NodeServer start(NodeConfig config, Policies policies, Disk disk, long lowestIncarnation)
      throws StartException {
    // Ports first, so that a second start of a running node does not touch its log.
    HttpFront http = HttpFront.bind("client", config.client());
    Optional<HttpFront> admin = Optional.empty();
    ServerSocket peers = null;
    try {
      if (config.admin().isPresent()) {
        admin = Optional.of(HttpFront.bind("admin", config.admin().get()));
      }
      peers = PeerNetwork.bind(config.peer());
      if (config.trace().isPresent()) {
        NodeRecovery.checkTrace(config.trace().get());
      }
      NodeRecovery boot =
          NodeRecovery.recover(
              config,
              policies,
              disk == null ? NodeRecovery.openDisk(config) : disk,
              lowestIncarnation);
      NodeServer server = new NodeServer(config, policies, http, admin, peers, boot);
      server.begin();
      return server;
    } catch (IOException | RuntimeException | StartException e) {
      http.close();
      admin.ifPresent(HttpFront::close);
      PeerNetwork.release(peers);
      if (e instanceof StartException refused) {
        throw refused;
      }
      LOG.debug("cannot start", e);
      throw new StartException("cannot start: " + e, false);
    }
  }

  /** Waits until the node is closed, halts, or must start again. */
  public Ending awaitEnd() throws InterruptedException {
    try {
      return ended.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Stops serving, writes the remaining records and releases all resources. */
  @Override
  public void close() {
    calls.close();
    eventualCalls.close();
    http.close();
    admin.ifPresent(HttpFront::close);
    loop.stop();
    NodeThreads.join(loopThread);
    network.close();
    writer.stop();
    NodeThreads.join(writerThread);
    trace.close();
    if (ended.complete(new Ending.Closed())) {
      LOG.info("stopped");
    }
  }

  private void begin() {
    metrics.watchGroups();
    metrics.watchLinks(network::links);
    writerThread = NodeThreads.start("log", writer);
    loopThread = NodeThreads.start("core", loop);
    network.start();
    HttpCall.Handler keyValue = new KeyValueHandler(calls, this::submit, metrics, config, hasTags);
    HttpCall.Handler eventual = new EventualHandler(eventualCalls, this::submit, metrics);
    HttpCall.Handler inspection =
        new InspectionHandler(
            new CoreInspection(),
            new StatusPage(config, hasTags, policies.plant(), network::links),
            metrics);
    http.start((call, answer) -> {
      boolean isForClients = KeyValueRequest.isForClients(call);
      HttpCall.Handler other = EventualHandler.isFor(call) ? eventual : inspection;
      (isForClients ? keyValue : other).handle(call, answer);
    });
    admin.ifPresent(front -> front.start(inspection));
    policies
        .plant()
        .ifPresent(plant ->
            LOG.warn("BROKEN ON PURPOSE: planted bug {}; do not keep data in this node", plant));
    if (config.secret().isEmpty() && !config.peers().isEmpty()) {
      LOG.warn(
          "NO SECRET: any program that reaches {} can act as a node, and read and change all data;"
              + " give all nodes the same \"secret\" of at least 16 characters",
          config.peer());
    }
    if (hasTags != config.tags()) {
      LOG.warn(
          "braces do not decide the partition of a key, because this cluster began with log"
              + " version 1; give all nodes \"tags\": false, since an empty disk does not tell");
    }
    LOG.info(
        "started: cluster {}, node {}, clients at {}, peers at {}, storage {}",
        config.cluster(),
        config.node(),
        config.client(),
        config.peer(),
        config.storage().code());
  }

  private NodeCore core(NodeConfig config, Policies policies, NodeRecovery boot) {
    NodeSettings settings = settings(config, policies, boot);
    int replicas = Math.min(settings.replicas(), settings.founders().size());
    trace.recovered(
        settings.incarnation(),
        boot.wal().isNew(),
        settings.members().size(),
        replicas,
        boot.skipped(),
        boot.records());
    try {
      return new NodeCore(
          settings, policies.rules(), policies.placement(), boot.state(), random(config), now());
    } catch (RuntimeException e) {
      trace.failed(e);
      throw e;
    }
  }

  /** Called on the log's thread; traced before anything depends on it. */
  private void durable(long ticket) {
    trace.durable(ticket);
    loop.submit(new Input.Durable(ticket));
    loop.work();
  }

  /** Requests that arrive together share a turn. */
  private void submit(Input request) {
    loop.submit(request);
    http.afterWaitingRequests(loop::work);
  }

  /** Called during a turn of the loop. */
  private List<Output> step(Input input, long now) {
    List<Output> outputs = core.step(input, new Now(now, System.currentTimeMillis()));
    trace.stepped(outputs, core.stepped());
    if (now - watchedAt > LEADER_WATCH_NANOS) {
      watchedAt = now;
      leaders.observe(core.status());
    }
    return outputs;
  }

  private void receive(List<Input.Received> received) {
    if (!loop.offerPeer(received)) {
      metrics.inboxDropped(received.size());
    }
    loop.work();
  }

  private void refused(long seen) {
    loop.inspect(() ->
        core.incarnationAfter(seen).ifPresent(next -> ended.complete(new Ending.Outdated(next))));
  }

  /** Stops the node after an error, except for {@code /health}. */
  private synchronized void halt(String reason, Throwable cause) {
    if (halted.isPresent()) {
      return;
    }
    String message = reason + " failed: " + cause;
    halted = Optional.of(message);
    metrics.halted(reason);
    LOG.error("halted: {}", message, cause instanceof IOException ? null : cause);
    loop.stop();
    network.close();
    writer.stop();
    calls.close();
    eventualCalls.close();
    ended.complete(new Ending.Halted(message));
  }

  private final class OutputSink implements CoreLoop.OutputHandler {
    @Override
    public void persist(Output.Persist persist) {
      writer.persist(persist);
    }

    @Override
    public void dropLog(Output.DropLog drop) {
      writer.drop(drop);
    }

    @Override
    public void send(Output.Send send) {
      trace.released(send);
      network.send(send.to(), send.message());
    }

    @Override
    public void endTurn() {
      network.flush();
      writer.flush();
    }

    @Override
    public void answer(Output.Answer answer) {
      calls.answer(answer.call(), answer.outcome());
    }

    @Override
    public void answer(Output.EventualAnswer answer) {
      eventualCalls.answer(answer.call(), answer.outcome());
    }

    @Override
    public void failed(Throwable cause) {
      if (cause instanceof RuntimeException) {
        trace.failed(cause);
      }
      halt("core", cause);
    }
  }

  private final class CoreInspection implements InspectionHandler.Source {
    @Override
    public CompletableFuture<NodeStatus> status() {
      CompletableFuture<NodeStatus> seen = new CompletableFuture<>();
      loop.inspect(() -> seen.complete(core.status()));
      return seen;
    }

    @Override
    public Optional<String> halted() {
      return halted;
    }
  }

  private static NodeSettings settings(NodeConfig config, Policies policies, NodeRecovery boot) {
    return new NodeSettings(
        config.node(),
        boot.wal().incarnation(),
        config.members(),
        config.founders(),
        config.partitions(),
        config.replicas(),
        config.virtualNodes(),
        Timing.ofMillis(
            config.heartbeatMillis(),
            config.guardMillis(),
            config.electionTimeoutMillisMin(),
            config.electionTimeoutMillisMax()),
        Retention.DEFAULT,
        ReadSettings.of(config.format().allowsOlderNodes(), config.clockDriftPercent()),
        config.format().allowsOlderNodes()
            ? Optional.empty()
            : Optional.of(new EventualSettings(config.stamps(), policies.eventual())),
        boot.hasTags(),
        config.rejoinEmpty());
  }

  /** Nodes without a secret share one that anybody can know; a single node needs no peers. */
  private static ClusterSecret secret(NodeConfig config) {
    return config
        .secret()
        .orElseGet(() ->
            config.peers().isEmpty()
                ? ClusterSecret.random()
                : new ClusterSecret("no secret in the cluster " + config.cluster()));
  }

  /** Differs between nodes and starts, so that nodes do not campaign at the same time. */
  private static SplittableRandom random(NodeConfig config) {
    return new SplittableRandom(Hash.of(config.node()) ^ Hash.mix(now()));
  }

  private static long now() {
    return System.nanoTime();
  }
}
