package dev.ordeal.simulator.net;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.channels.MembershipKey;
import java.nio.channels.MulticastChannel;
import java.util.ArrayList;
import java.util.List;

/** A UDP socket's membership in a multicast group. */
final class Membership extends MembershipKey {
  private final SimulatedDatagramChannel channel;
  private final InetAddress group;
  private final NetworkInterface way;

  /** The only sender that it hears; null for all. */
  private final InetAddress source;

  private final List<InetAddress> blocked = new ArrayList<>();

  Membership(
      SimulatedDatagramChannel channel,
      InetAddress group,
      NetworkInterface way,
      InetAddress source) {
    this.channel = channel;
    this.group = group;
    this.way = way;
    this.source = source;
  }

  boolean accepts(InetAddress sender, InetAddress to) {
    return group.equals(to) && (source == null ? !blocked.contains(sender) : source.equals(sender));
  }

  @Override
  public boolean isValid() {
    return channel.port().memberships().contains(this);
  }

  @Override
  public void drop() {
    channel.port().memberships().remove(this);
  }

  @Override
  public MembershipKey block(InetAddress sender) {
    if (source != null) {
      throw new IllegalStateException("key is source-specific");
    }
    blocked.add(sender);
    return this;
  }

  @Override
  public MembershipKey unblock(InetAddress sender) {
    if (!blocked.removeIf(sender::equals)) {
      throw new IllegalStateException("not blocked");
    }
    return this;
  }

  @Override
  public MulticastChannel channel() {
    return channel;
  }

  @Override
  public InetAddress group() {
    return group;
  }

  @Override
  public NetworkInterface networkInterface() {
    return way;
  }

  @Override
  public InetAddress sourceAddress() {
    return source;
  }
}
