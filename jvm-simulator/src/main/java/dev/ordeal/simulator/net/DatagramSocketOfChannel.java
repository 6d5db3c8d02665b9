package dev.ordeal.simulator.net;

import static java.net.StandardSocketOptions.IP_MULTICAST_IF;
import static java.net.StandardSocketOptions.IP_MULTICAST_LOOP;
import static java.net.StandardSocketOptions.IP_MULTICAST_TTL;
import static java.net.StandardSocketOptions.IP_TOS;
import static java.net.StandardSocketOptions.SO_BROADCAST;
import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_REUSEADDR;
import static java.net.StandardSocketOptions.SO_SNDBUF;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.IllegalBlockingModeException;
import java.util.Set;

/**
 * The {@link MulticastSocket} view of a channel. Every UDP socket of the JDK delegates to such a
 * view.
 */
@SuppressWarnings({"deprecation", "removal"}) // Programs call those methods too.
final class DatagramSocketOfChannel extends MulticastSocket {
  private final SimulatedDatagramChannel channel;
  private int timeoutMillis;

  DatagramSocketOfChannel(SimulatedDatagramChannel channel) throws IOException {
    super(noDelegate());
    this.channel = channel;
  }

  /** Returns the address that tells the JDK's constructor to open nothing. */
  private static SocketAddress noDelegate() {
    try {
      Field field = DatagramSocket.class.getDeclaredField("NO_DELEGATE");
      field.setAccessible(true);
      return (SocketAddress) field.get(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK has another java.net.DatagramSocket", e);
    }
  }

  /** Throws the exceptions of sockets in place of those of channels. */
  private static void translated(SocketErrors.Call<?> call) throws SocketException {
    try {
      SocketErrors.translated(call);
    } catch (SocketException e) {
      throw e;

    } catch (IOException e) {
      throw new SocketException("Socket closed");
    }
  }

  @Override
  public void bind(SocketAddress local) throws SocketException {
    translated(() -> channel.bind(local));
  }

  @Override
  public void connect(SocketAddress remote) throws SocketException {
    translated(() -> channel.disconnect().connect(remote));
  }

  @Override
  public void connect(InetAddress address, int port) {
    try {
      connect(new InetSocketAddress(address, port));
    } catch (SocketException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void disconnect() {
    channel.port().disconnect();
  }

  @Override
  public void send(DatagramPacket packet) throws IOException {
    SocketAddress to =
        packet.getAddress() == null ? getRemoteSocketAddress() : packet.getSocketAddress();
    if (to == null) {
      throw new IllegalArgumentException("Address not set");
    }
    if (isConnected() && !to.equals(getRemoteSocketAddress())) {
      throw new IllegalArgumentException("Connected and packet address differ");
    }
    ByteBuffer data = ByteBuffer.wrap(packet.getData(), packet.getOffset(), packet.getLength());
    translated(() -> channel.send(data, to));
  }

  @Override
  public void send(DatagramPacket packet, byte hops) throws IOException {
    int usual = getTimeToLive();
    setTTL(hops);
    try {
      send(packet);
    } finally {
      setTimeToLive(usual);
    }
  }

  @Override
  public void receive(DatagramPacket packet) throws IOException {
    if (!channel.isBlocking()) {
      throw new IllegalBlockingModeException();
    }
    try {
      fill(packet, channel.next(timeoutMillis));
    } catch (ClosedByInterruptException e) {
      throw e;
    } catch (ClosedChannelException e) {
      throw new SocketException("Socket closed");
    }
  }

  /**
   * Copies a datagram into a packet and preserves the packet's capacity, which must not shrink to
   * the length of the last datagram.
   */
  private static void fill(DatagramPacket packet, DatagramPort.Datagram datagram) {
    try {
      Field room = DatagramPacket.class.getDeclaredField("bufLength");
      room.setAccessible(true);
      int bytes = room.getInt(packet);
      ByteBuffer into = ByteBuffer.wrap(packet.getData(), packet.getOffset(), bytes);
      packet.setLength(Buffers.move(datagram.data(), into));
      room.setInt(packet, bytes);
      packet.setSocketAddress(datagram.sender());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK has another java.net.DatagramPacket", e);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean isClosed() {
    return !channel.isOpen();
  }

  @Override
  public boolean isBound() {
    return channel.port().local() != null;
  }

  @Override
  public boolean isConnected() {
    return channel.isConnected();
  }

  @Override
  public DatagramChannel getChannel() {
    return channel;
  }

  @Override
  public InetSocketAddress getRemoteSocketAddress() {
    return channel.port().remote();
  }

  @Override
  public InetAddress getInetAddress() {
    return isConnected() ? getRemoteSocketAddress().getAddress() : null;
  }

  @Override
  public int getPort() {
    return isConnected() ? getRemoteSocketAddress().getPort() : -1;
  }

  @Override
  public SocketAddress getLocalSocketAddress() {
    return isClosed() ? null : channel.port().local();
  }

  @Override
  public InetAddress getLocalAddress() {
    return isClosed() ? null : local().getAddress();
  }

  @Override
  public int getLocalPort() {
    return isClosed() ? -1 : local().getPort();
  }

  private InetSocketAddress local() {
    return isBound() ? channel.port().local() : new InetSocketAddress(0);
  }

  // ---- groups

  @Override
  public void joinGroup(InetAddress group) throws IOException {
    joinGroup(new InetSocketAddress(group, 0), null);
  }

  @Override
  public void joinGroup(SocketAddress group, NetworkInterface way) throws IOException {
    if (channel.find(groupOf(group), orUsual(way), null).isPresent()) {
      throw new SocketException("Already a member of group");
    }
    channel.join(groupOf(group), orUsual(way));
  }

  @Override
  public void leaveGroup(InetAddress group) throws IOException {
    leaveGroup(new InetSocketAddress(group, 0), null);
  }

  @Override
  public void leaveGroup(SocketAddress group, NetworkInterface way) throws IOException {
    channel
        .find(groupOf(group), orUsual(way), null)
        .orElseThrow(() -> new SocketException("Not a member of group"))
        .drop();
  }

  private static InetAddress groupOf(SocketAddress address) throws SocketException {
    InetAddress group = ((InetSocketAddress) address).getAddress();
    if (!group.isMulticastAddress()) {
      throw new SocketException("Not a multicast address");
    }
    return group;
  }

  private NetworkInterface orUsual(NetworkInterface way) throws SocketException {
    return way == null ? getNetworkInterface() : way;
  }

  // ---- options

  @Override
  public <T> DatagramSocket setOption(SocketOption<T> name, T value) {
    channel.setOption(name, value);
    return this;
  }

  @Override
  public <T> T getOption(SocketOption<T> name) {
    return channel.getOption(name);
  }

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    return channel.supportedOptions();
  }

  @Override
  public void setSoTimeout(int millis) {
    timeoutMillis = millis;
  }

  @Override
  public int getSoTimeout() {
    return timeoutMillis;
  }

  @Override
  public void setSendBufferSize(int value) {
    setOption(SO_SNDBUF, value);
  }

  @Override
  public int getSendBufferSize() {
    return getOption(SO_SNDBUF);
  }

  @Override
  public void setReceiveBufferSize(int value) {
    setOption(SO_RCVBUF, value);
  }

  @Override
  public int getReceiveBufferSize() {
    return getOption(SO_RCVBUF);
  }

  @Override
  public void setReuseAddress(boolean value) {
    setOption(SO_REUSEADDR, value);
  }

  @Override
  public boolean getReuseAddress() {
    return getOption(SO_REUSEADDR);
  }

  @Override
  public void setBroadcast(boolean value) {
    setOption(SO_BROADCAST, value);
  }

  @Override
  public boolean getBroadcast() {
    return getOption(SO_BROADCAST);
  }

  @Override
  public void setTrafficClass(int value) {
    setOption(IP_TOS, value);
  }

  @Override
  public int getTrafficClass() {
    return getOption(IP_TOS);
  }

  @Override
  public void setTimeToLive(int value) {
    setOption(IP_MULTICAST_TTL, value);
  }

  @Override
  public int getTimeToLive() {
    return getOption(IP_MULTICAST_TTL);
  }

  @Override
  public void setTTL(byte hops) {
    setTimeToLive(Byte.toUnsignedInt(hops));
  }

  @Override
  public byte getTTL() {
    return (byte) getTimeToLive();
  }

  @Override
  public void setLoopbackMode(boolean disable) {
    setOption(IP_MULTICAST_LOOP, !disable);
  }

  @Override
  public boolean getLoopbackMode() {
    return !getOption(IP_MULTICAST_LOOP);
  }

  @Override
  public void setNetworkInterface(NetworkInterface way) {
    setOption(IP_MULTICAST_IF, way);
  }

  @Override
  public NetworkInterface getNetworkInterface() throws SocketException {
    NetworkInterface way = getOption(IP_MULTICAST_IF);
    return way == null ? NetworkInterface.getByInetAddress(HostNetwork.here().address()) : way;
  }

  @Override
  public void setInterface(InetAddress address) throws SocketException {
    NetworkInterface way = NetworkInterface.getByInetAddress(address);
    if (way == null) {
      throw new SocketException(
          "No network interface found with address " + address.getHostAddress());
    }
    setNetworkInterface(way);
  }

  @Override
  public InetAddress getInterface() throws SocketException {
    return getNetworkInterface().getInetAddresses().nextElement();
  }
}
