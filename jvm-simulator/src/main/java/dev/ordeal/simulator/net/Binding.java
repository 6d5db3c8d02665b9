package dev.ordeal.simulator.net;

import static java.net.StandardSocketOptions.SO_REUSEADDR;
import static java.net.StandardSocketOptions.SO_REUSEPORT;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketOption;

/** The address that a TCP socket holds from its {@code bind} until it is closed. */
final class Binding {
  private final HostNetwork host;
  private final InetSocketAddress address;
  private final SocketOptionValues options;
  private boolean listens;

  Binding(HostNetwork host, InetSocketAddress address, SocketOptionValues options) {
    this.host = host;
    this.address = address;
    this.options = options;
  }

  InetSocketAddress address() {
    return address;
  }

  SocketOptionValues options() {
    return options;
  }

  boolean isAt(InetAddress other) {
    return options.covers(address.getAddress(), other);
  }

  void markListening() {
    listens = true;
  }

  /** Returns whether another socket keeps this one from binding or listening, as on Linux. */
  boolean conflictsWith(Binding other) {
    return other != this
        && address.getPort() == other.address.getPort()
        && (isAt(other.address.getAddress()) || other.isAt(address.getAddress()))
        && !bothHave(SO_REUSEPORT, other)
        && (other.listens || !bothHave(SO_REUSEADDR, other));
  }

  private boolean bothHave(SocketOption<Boolean> option, Binding other) {
    return options.get(option) && other.options.get(option);
  }

  void release() {
    host.released(this);
  }
}
