package dev.ordeal.runner.conformance;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * What each call on a channel or its socket does in each state. Clean-up code makes such calls
 * blindly.
 */
final class SocketStateFacts {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private enum State {
    NEW,
    CONNECTED,
    SHUT,
    CLOSED
  }

  private interface Call {
    void on(SocketChannel channel) throws IOException;
  }

  private SocketStateFacts() {}

  static void print() {
    inEachState("socket.shutdownInput", channel -> channel.socket().shutdownInput());
    inEachState("socket.shutdownOutput", channel -> channel.socket().shutdownOutput());
    inEachState("socket.bind", channel -> channel.socket().bind(ANY_PORT));
    inEachState(
        "socket.connect",
        channel -> channel.socket().connect(InetSocketAddress.createUnresolved("none", 1)));
    inEachState("socket.getInputStream", channel -> channel.socket().getInputStream());
    inEachState("socket.getOutputStream", channel -> channel.socket().getOutputStream());
    inEachState(
        "socket.getLocalAddress",
        channel -> Objects.requireNonNull(channel.socket().getLocalAddress()));
    inEachState("channel.bind", channel -> channel.bind(ANY_PORT));
    inEachState("channel.finishConnect", SocketChannel::finishConnect);
    inEachState("channel.shutdownOutput", SocketChannel::shutdownOutput);
    Facts.fact("server socket", SocketStateFacts::server);
    Facts.fact("bound port", () -> boundPort(false));
    Facts.fact("bound port with SO_REUSEADDR", () -> boundPort(true));
  }

  private static List<Object> boundPort(boolean reuse) throws IOException {
    List<Object> seen = new ArrayList<>();
    try (ServerSocket early = new ServerSocket();
        ServerSocketChannel late = ServerSocketChannel.open();
        Socket third = new Socket()) {
      SocketAddress address;
      try (Socket first = new Socket();
          SocketChannel second = SocketChannel.open()) {
        first.setReuseAddress(reuse);
        second.socket().setReuseAddress(reuse);
        first.bind(ANY_PORT);
        address = first.getLocalSocketAddress();
        seen.add(first.getLocalPort() > 0);
        seen.add(Facts.thrown(() -> second.bind(address)));
        seen.add(Facts.thrown(() -> early.bind(address)));
      }
      seen.add(Facts.thrown(() -> late.bind(address)));
      third.setReuseAddress(reuse);
      seen.add(Facts.thrown(() -> third.bind(address)));
    }
    return seen;
  }

  private static void inEachState(String name, Call call) {
    for (State state : State.values()) {
      Facts.fact(name + " when " + state, () -> outcome(state, call));
    }
  }

  private static String outcome(State state, Call call) throws IOException {
    try (ServerSocketChannel server = ServerSocketChannel.open().bind(ANY_PORT);
        SocketChannel channel =
            state == State.NEW
                ? SocketChannel.open()
                : SocketChannel.open(server.getLocalAddress())) {
      if (state == State.SHUT) {
        channel.shutdownInput().shutdownOutput();
      } else if (state == State.CLOSED) {
        channel.socket().close();
      }
      return Facts.thrown(() -> call.on(channel));
    }
  }

  private static List<String> server() throws IOException {
    try (ServerSocket server = ServerSocketChannel.open().socket()) {
      return List.of(
          Facts.thrown(server::accept),
          Facts.thrown(() -> server.bind(ANY_PORT)),
          Facts.thrown(() -> server.bind(ANY_PORT)));
    }
  }
}
