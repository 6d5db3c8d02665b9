package dev.ordeal.target.jraft.node;

import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.storage.LogStorage;
import dev.ordeal.target.raft.Admin;
import dev.ordeal.target.raft.ClientPort;
import dev.ordeal.target.raft.MainThread;
import dev.ordeal.target.raft.NodeConfig;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/** The program of a node: joins the others, and serves clients. */
public final class JRaftServer {
  private JRaftServer() {}

  /**
   * Runs the node.
   *
   * @param args the file of its {@link NodeConfig}, with the settings of the target
   */
  public static void main(String[] args) throws Exception {
    MainThread.run(() -> serve(args));
  }

  private static void serve(String[] args) throws Exception {
    NodeConfig config = new NodeConfig(Path.of(args[0]));
    String reads = config.setting("reads");
    JRaftMap map = new JRaftMap();
    NodeOptions options = new NodeOptions();
    options.setFsm(map);
    options.setInitialConf(JRaftUtils.getConfiguration(config.joins() ? "" : config.members()));
    options.setLogUri(config.data() + "/log");
    options.setRaftMetaUri(config.data() + "/meta");
    options.setSnapshotUri(config.data() + "/snapshot");
    options.setElectionTimeoutMs(config.number("timeout"));
    options.setSnapshotIntervalSecs(config.number("snapshots"));
    // Timers that a node has for itself wake up every millisecond, which is slow to simulate.
    options.setSharedElectionTimer(true);
    options.setSharedVoteTimer(true);
    options.setSharedStepDownTimer(true);
    options.setSharedSnapshotTimer(true);
    options.getRaftOptions().setSyncMeta(config.flag("sync-meta"));
    options.getRaftOptions().setMaxEntriesSize(config.number("batch"));
    options.getRaftOptions().setMaxByteCountPerRpc(config.number("chunk"));
    options.getRaftOptions().setReplicatorPipeline(config.flag("pipeline"));
    if (reads.equals("lease")) {
      options.getRaftOptions().setReadOnlyOptions(ReadOnlyOption.ReadOnlyLeaseBased);
    }
    if (config.setting("log").equals("file")) {
      options.setServiceFactory(new FileLog());
    }
    InetSocketAddress listen = config.listen();
    PeerId self = new PeerId(config.name(), listen.getPort());
    RaftGroupService group = new RaftGroupService("ordeal", self, options, server(listen, options));
    Node node = group.start();
    new ClientPort(
            Admin.before(
                new JRaftRequests(node, map, reads)::answer,
                config.name(),
                () -> new JRaftAdmin(node, listen.getPort())))
        .serve(config.clients());
  }

  /** The library's own service would listen at all addresses of the machine. */
  private static RpcServer server(InetSocketAddress address, NodeOptions options) {
    RpcServer server =
        new BoltRpcServer(
            new com.alipay.remoting.rpc.RpcServer(
                address.getHostString(), address.getPort(), true));
    RaftRpcServerFactory.addRaftRequestProcessors(
        server,
        JRaftUtils.createExecutor("RAFT-RPC-executor-", options.getRaftRpcThreadPoolSize()),
        JRaftUtils.createExecutor("CLI-RPC-executor-", options.getCliRpcThreadPoolSize()));
    return server;
  }

  /** The library's own storages, but for the log. */
  private static final class FileLog extends DefaultJRaftServiceFactory {
    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
      return new FileLogStorage(Path.of(uri), options.isSync());
    }
  }
}
