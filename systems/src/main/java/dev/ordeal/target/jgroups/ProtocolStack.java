package dev.ordeal.target.jgroups;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.util.stream.Collectors;

/**
 * Writes the configuration of a node's protocols: the library's own {@code raft.xml}, with TCP in
 * place of UDP and a list of members in place of multicast.
 */
final class ProtocolStack {
  private static final int CONNECT_MILLIS = 300;

  private ProtocolStack() {}

  static String of(NodeView view, Settings settings) {
    int timeoutMillis = settings.get(JGroupsRaftTarget.TIMEOUT);
    HostPort own = view.bind(JGroupsRaftTarget.PEER);
    String external =
        view.isAddressShared()
            ? ""
            : "external_addr=\"" + announced(view, view.node()).host() + "\"";
    String hosts =
        view.nodes().stream()
            .map(member -> announced(view, member))
            .map(address -> address.host() + "[" + address.port() + "]")
            .collect(Collectors.joining(","));
    return """
    <config xmlns="urn:org:jgroups">
      <TCP bind_addr="%s" bind_port="%d" port_range="0" %s diag.enabled="false"
           sock_conn_timeout="%d"/>
      <TCPPING initial_hosts="%s" port_range="0"/>
      <MERGE3 min_interval="%d" max_interval="%d"/>
      <FD_ALL3 timeout="%d" interval="%d"/>
      <VERIFY_SUSPECT timeout="%d"/>
      <pbcast.NAKACK2 xmit_interval="500" use_mcast_xmit="false"/>
      <UNICAST3 xmit_interval="500" conn_expiry_timeout="0"/>
      <pbcast.STABLE desired_avg_gossip="50000" max_bytes="4M"/>
      <raft.NO_DUPES/>
      <pbcast.GMS print_local_addr="true" join_timeout="1000"/>
      <UFC max_credits="2M" min_threshold="0.4"/>
      <MFC max_credits="2M" min_threshold="0.4"/>
      <FRAG4 frag_size="60K"/>
      <raft.%s/>
      <raft.RAFT members="%s" raft_id="%s" log_dir="%s"%s
                 log_class="org.jgroups.protocols.raft.FileBasedLog"/>
      <raft.REDIRECT/>
    </config>
    """
        .formatted(
            own.host(),
            own.port(),
            external,
            // One thread sends everything. Unless it gives up on a member that is cut off before
            // the next retransmission is due, its queue grows without end.
            Math.min(CONNECT_MILLIS, timeoutMillis / 4),
            hosts,
            timeoutMillis / 2,
            timeoutMillis,
            timeoutMillis,
            timeoutMillis / 4,
            timeoutMillis / 4,
            settings.get(JGroupsRaftTarget.PRE_VOTE) ? "ELECTION2" : "ELECTION",
            String.join(",", view.nodes()),
            view.node(),
            view.dataDirectory(),
            ifChanged("max_log_size", settings, JGroupsRaftTarget.LOG_SIZE)
                + ifChanged("log_use_fsync", settings, JGroupsRaftTarget.FSYNC)
                + ifChanged("resend_interval", settings, JGroupsRaftTarget.RESEND));
  }

  private static String ifChanged(String attribute, Settings settings, Setting<?> setting) {
    Object value = settings.get(setting);
    return value.equals(setting.standard()) ? "" : " " + attribute + "=\"" + value + "\"";
  }

  /**
   * Returns the address that a member tells the others. Where each link has an address of its own,
   * it is one that exists nowhere (RFC 5737), so that nothing can go past the links.
   */
  static HostPort announced(NodeView view, String member) {
    HostPort address = view.address(member, JGroupsRaftTarget.PEER);
    return view.isAddressShared()
        ? address
        : new HostPort("192.0.2." + (view.nodes().indexOf(member) + 1), address.port());
  }

  /** Returns a line for each peer: the address that it tells, and the one to connect to. */
  static String links(NodeView view) {
    return view.nodes().stream()
        .filter(member -> !member.equals(view.node()))
        .map(member ->
            announced(view, member).toString().replace(":", "\\:")
                + "="
                + view.dial(member, JGroupsRaftTarget.PEER)
                + "\n")
        .collect(Collectors.joining());
  }
}
