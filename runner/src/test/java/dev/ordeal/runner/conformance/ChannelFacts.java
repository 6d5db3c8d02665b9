package dev.ordeal.runner.conformance;

import static dev.ordeal.runner.conformance.Facts.fact;
import static dev.ordeal.runner.conformance.Facts.thrown;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/** Sockets and channels, all on the loopback address. */
@SuppressWarnings("FutureReturnValueIgnored") // Only their exceptions matter.
final class ChannelFacts {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private ChannelFacts() {}

  static void print() {
    fact("TCP addresses", ChannelFacts::connection);
    fact("TCP options", ChannelFacts::options);
    fact("blocking read", ChannelFacts::blockingRead);
    fact("UDP sockets", ChannelFacts::datagramSockets);
    fact("UDP channels", ChannelFacts::datagramChannels);
    fact("pipes", ChannelFacts::pipe);
    fact("asynchronous channels", ChannelFacts::asynchronous);
    fact("hasty closing", ChannelFacts::hastyClosing);
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(UTF_8));
  }

  private static String text(ByteBuffer filled) {
    return UTF_8.decode(filled.flip()).toString();
  }

  private static List<Object> connection() throws IOException {
    try (ServerSocketChannel server = ServerSocketChannel.open().bind(ANY_PORT);
        SocketChannel client = SocketChannel.open(server.getLocalAddress());
        Socket accepted = server.accept().socket()) {
      return List.of(
          server.socket().getInetAddress().getHostAddress(),
          accepted.getInetAddress().getHostAddress(),
          accepted.getRemoteSocketAddress().equals(client.getLocalAddress()));
    }
  }

  private static List<Object> options() throws IOException {
    try (ServerSocketChannel server = ServerSocketChannel.open().bind(ANY_PORT);
        Socket plain = new Socket()) {
      plain.setOption(StandardSocketOptions.TCP_NODELAY, true);
      plain.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 30);
      SocketChannel client = SocketChannel.open(server.getLocalAddress());
      SocketChannel accepted = server.accept();
      client.socket().setSoLinger(true, 0);
      int linger = client.getOption(StandardSocketOptions.SO_LINGER);
      client.close();
      return List.of(
          plain.getTcpNoDelay(),
          plain.getSoLinger(),
          plain.getOption(ExtendedSocketOptions.TCP_KEEPIDLE),
          linger,
          thrown(() -> accepted.read(ByteBuffer.allocate(1))));
    }
  }

  private static int blockingRead() throws IOException {
    try (ServerSocketChannel server = ServerSocketChannel.open().bind(ANY_PORT);
        SocketChannel client = SocketChannel.open(server.getLocalAddress());
        SocketChannel accepted = server.accept()) {
      client.write(bytes("whole"));
      return accepted.read(ByteBuffer.allocate(10));
    }
  }

  private static List<Object> hastyClosing() throws Exception {
    try (AsynchronousServerSocketChannel server =
        AsynchronousServerSocketChannel.open().bind(ANY_PORT)) {
      AsynchronousSocketChannel client = AsynchronousSocketChannel.open();
      client.connect(server.getLocalAddress()).get();
      AsynchronousSocketChannel accepted = server.accept().get();
      client.write(bytes("last"));
      client.read(ByteBuffer.allocate(1)).cancel(true);
      return List.of(client.isOpen(), accepted.read(ByteBuffer.allocate(10)).get());
    }
  }

  private static List<Object> datagramSockets() throws IOException {
    List<Object> seen = new ArrayList<>();
    DatagramPacket packet = new DatagramPacket(new byte[4], 4);
    DatagramSocket server = new DatagramSocket(ANY_PORT);
    SocketAddress address = server.getLocalSocketAddress();
    try (DatagramSocket client = new DatagramSocket(ANY_PORT)) {
      seen.add(thrown(() -> new DatagramSocket(address).close()));
      for (String word : List.of("a", "too long", "")) {
        client.send(new DatagramPacket(word.getBytes(UTF_8), word.length(), address));
        server.receive(packet);
        seen.add(new String(packet.getData(), 0, packet.getLength(), UTF_8));
      }
      seen.add(packet.getSocketAddress().equals(client.getLocalSocketAddress()));
      seen.add(thrown(() -> client.send(new DatagramPacket(new byte[70_000], 70_000, address))));
      server.setSoTimeout(1);
      seen.add(thrown(() -> server.receive(packet)));
      server.close();
      seen.add(thrown(() -> server.receive(packet)));
      client.connect(address);
      client.send(new DatagramPacket(new byte[1], 1));
      seen.add(thrown(() -> client.receive(packet)));
      seen.addAll(
          List.of(
              client.getBroadcast(),
              client.getReuseAddress(),
              server.getLocalPort(),
              client.getChannel() == null));
    }
    return seen;
  }

  private static List<Object> datagramChannels() throws IOException {
    List<Object> seen = new ArrayList<>();
    ByteBuffer into = ByteBuffer.allocate(10);
    try (DatagramChannel server = DatagramChannel.open().bind(ANY_PORT);
        DatagramChannel client = DatagramChannel.open();
        Selector selector = Selector.open()) {
      server.configureBlocking(false).register(selector, SelectionKey.OP_READ);
      seen.add(server.receive(into));
      seen.add(selector.selectNow());
      seen.add(thrown(() -> client.write(into)));
      client.connect(server.getLocalAddress());
      seen.add(client.write(new ByteBuffer[] {bytes("one"), bytes("two")}));
      seen.add(selector.select());
      SocketAddress sender = server.receive(into);
      seen.addAll(List.of(text(into), sender.equals(client.getLocalAddress())));
      server.send(bytes("back"), sender);
      seen.add(client.read(into.clear()));
      Thread.currentThread().interrupt();
      seen.add(thrown(() -> client.read(into)));
      seen.add(Thread.interrupted());
    }
    return seen;
  }

  private static List<Object> pipe() throws IOException {
    List<Object> seen = new ArrayList<>();
    ByteBuffer into = ByteBuffer.allocate(3);
    Pipe pipe = Pipe.open();
    try (Selector selector = Selector.open()) {
      pipe.source().configureBlocking(false).register(selector, SelectionKey.OP_READ);
      seen.addAll(List.of(pipe.source().read(into), selector.selectNow()));
      seen.addAll(List.of(pipe.sink().write(bytes("four")), selector.select()));
      pipe.sink().close();
      for (int i = 0; i < 3; i++) {
        seen.add(pipe.source().read(into.clear()) + text(into));
      }
    }
    Pipe broken = Pipe.open();
    broken.source().close();
    seen.add(thrown(() -> broken.sink().write(bytes("lost"))));
    return seen;
  }

  private static List<Object> asynchronous() throws Exception {
    List<Object> seen = new ArrayList<>();
    BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    CompletionHandler<Integer, String> handler =
        new CompletionHandler<>() {
          @Override
          public void completed(Integer count, String what) {
            answers.add(what + count + Thread.currentThread().getName());
          }

          @Override
          public void failed(Throwable e, String what) {
            answers.add(what + e.getClass().getSimpleName());
          }
        };
    AsynchronousChannelGroup group =
        AsynchronousChannelGroup.withFixedThreadPool(1, task -> new Thread(task, " in the group"));
    AsynchronousServerSocketChannel server =
        AsynchronousServerSocketChannel.open(group).bind(ANY_PORT);
    SocketAddress address = server.getLocalAddress();
    Future<AsynchronousSocketChannel> accepting = server.accept();
    seen.add(thrown(server::accept));
    AsynchronousSocketChannel client = AsynchronousSocketChannel.open();
    client.connect(address).get();
    AsynchronousSocketChannel accepted = accepting.get();
    ByteBuffer into = ByteBuffer.allocate(10);
    accepted.read(into, "read ", handler);
    seen.add(thrown(() -> accepted.read(into)));
    seen.addAll(List.of(client.write(bytes("text")).get(), answers.take(), text(into)));
    client.read(into.clear(), 1, TimeUnit.MILLISECONDS, "late ", handler);
    seen.add(answers.take());
    accepted.read(ByteBuffer.allocate(1), "closed ", handler);
    group.shutdownNow();
    seen.addAll(
        List.of(answers.take(), group.awaitTermination(1, TimeUnit.MINUTES), server.isOpen()));
    seen.add(thrown(() -> AsynchronousSocketChannel.open().connect(address).get()));
    return seen;
  }
}
