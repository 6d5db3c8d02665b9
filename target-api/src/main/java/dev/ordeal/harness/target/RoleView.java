package dev.ordeal.harness.target;

import java.util.List;

/** The view that a role's target gets: only that role's nodes, and its own port names. */
record RoleView(Roles roles, NodeView whole) implements NodeView {

  @Override
  public World world() {
    return whole.world();
  }

  @Override
  public String cluster() {
    return whole.cluster();
  }

  @Override
  public String node() {
    return whole.node();
  }

  @Override
  public List<String> nodes() {
    return roles.of(node()).nodeNames();
  }

  @Override
  public HostPort bind(String port) {
    return whole.bind(roles.port(node(), port));
  }

  @Override
  public HostPort dial(String peer, String port) {
    return whole.dial(peer, roles.port(peer, port));
  }

  @Override
  public HostPort advertise(String port) {
    return whole.advertise(roles.port(node(), port));
  }

  @Override
  public boolean isAddressShared() {
    return whole.isAddressShared();
  }

  @Override
  public String configDirectory() {
    return whole.configDirectory();
  }

  @Override
  public String dataDirectory() {
    return whole.dataDirectory();
  }
}
