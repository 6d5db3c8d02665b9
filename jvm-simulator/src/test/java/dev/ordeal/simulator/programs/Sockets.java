package dev.ordeal.simulator.programs;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Callable;

/** Uses sockets in ways that are easy to simulate wrongly. The first argument says which. */
@SuppressWarnings("AddressSelection") // A simulated host has one address.
public final class Sockets {
  private static final int PORT = 7;

  private Sockets() {}

  /** Runs one of them. */
  public static void main(String[] arguments) throws Exception {
    switch (arguments[0]) {
      case "self" -> talkToSelf();
      case "ask" -> ask(arguments[1]);
      case "reach" -> System.out.println(InetAddress.getByName(arguments[1]).isReachable(1_000));
      case "unix" -> openOrGoOn(() -> SocketChannel.open(StandardProtocolFamily.UNIX));
      case "unix-server" -> openOrGoOn(() -> ServerSocketChannel.open(StandardProtocolFamily.UNIX));
      case "timeout" -> {
        ServerSocket server = ServerSocketChannel.open().socket();
        server.bind(new InetSocketAddress(PORT));
        server.setSoTimeout(100);
        server.accept();
      }
      case "family" -> SocketChannel.open(StandardProtocolFamily.INET).close();
      case "virtual" -> interruptVirtual();
      case "finish" -> finishConnecting();
      case "storm" -> storm(arguments[1]);
      case "greet" -> greet();
      case "hasty" -> leaveAtOnce(arguments[1]);
      case "half" -> closeHalf(arguments[1]);
      case "interrupt" -> interruptRead();
      case "interrupted" -> {
        Thread.currentThread().interrupt();
        try (ServerSocket server = new ServerSocket(PORT);
            Socket socket = new Socket("localhost", server.getLocalPort())) {
          System.out.println(socket.isConnected() + " " + Thread.currentThread().isInterrupted());
        }
        System.exit(3);
      }
      case "channels" -> {
        endRead(true);
        endRead(false);
      }
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }

  /** Says how long refused connections take: at first, in a storm, and after a pause. */
  private static void storm(String host) throws InterruptedException {
    for (int attempts : new int[] {1_000, 1_000, 10}) {
      long began = System.nanoTime();
      for (int i = 0; i < attempts; i++) {
        try {
          new Socket(host, PORT).close();
        } catch (IOException refused) {
          // Nobody listens.
        }
      }
      System.out.println((System.nanoTime() - began) / attempts / 10_000_000 * 10 + " ms each");
      Thread.sleep(System.nanoTime() - began > 10_000_000_000L ? 2_000 : 0);
    }
  }

  /** Opens a channel, and goes on without it if that fails. */
  private static void openOrGoOn(Callable<Channel> open) {
    try {
      open.call().close();
      System.out.println("opened");
    } catch (Exception e) {
      System.out.println("goes on");
    }
  }

  /** Keeps a byte on its way over the host's own link at all times. */
  private static void talkToSelf() throws IOException {
    ServerSocket server = new ServerSocket(PORT);
    Socket out = new Socket();
    out.connect(new InetSocketAddress("localhost", PORT), 5_000);
    Socket in = server.accept();
    System.out.println("talks to itself");
    while (in.isConnected()) {
      out.getOutputStream().write(1);
      in.getInputStream().read();
    }
  }

  /** Asks another host once a second whether it answers. */
  private static void ask(String host) throws InterruptedException {
    for (int i = 0; i < 10; i++) {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(host, PORT), 1_000);
        System.out.println("connected");
      } catch (IOException e) {
        System.out.println(e.getMessage());
      }
      Thread.sleep(1_000);
    }
  }

  /** Prints whether a channel is connected and connecting, before and after it finishes that. */
  private static void finishConnecting() throws Exception {
    try (ServerSocket server = new ServerSocket(PORT);
        SocketChannel client = SocketChannel.open();
        Selector selector = Selector.open()) {
      client.configureBlocking(false);
      client.connect(new InetSocketAddress("localhost", PORT));
      SelectionKey key = client.register(selector, SelectionKey.OP_CONNECT | SelectionKey.OP_WRITE);
      server.accept();
      for (int i = 0; i < 2; i++) {
        selector.select();
        selector.selectedKeys().clear();
        System.out.printf(
            "connected %s, pending %s, can connect %s, can write %s%n",
            client.isConnected(),
            client.isConnectionPending(),
            key.isConnectable(),
            key.isWritable());
        client.finishConnect();
      }
    }
  }

  /** Writes to each client before it has asked anything. */
  private static void greet() throws IOException {
    ServerSocket server = new ServerSocket(PORT);
    while (true) {
      server.accept().getOutputStream().write(1);
    }
  }

  /** Closes a connection before the other host can have answered. */
  private static void leaveAtOnce(String host) throws IOException {
    SocketChannel client = SocketChannel.open();
    client.configureBlocking(false);
    client.connect(new InetSocketAddress(host, PORT));
    client.close();
  }

  private static void interruptVirtual() throws Exception {
    ServerSocket server = new ServerSocket(PORT);
    Runnable accept =
        () -> {
          try {
            server.accept();
          } catch (IOException e) {
            System.out.println(e.getMessage());
          }
        };
    Thread thread = Thread.startVirtualThread(accept);
    Thread.sleep(100);
    thread.interrupt();
    thread.join();
  }

  /** Sends the end of a request after a while, and waits for an answer. */
  private static void closeHalf(String host) throws Exception {
    Socket socket = new Socket(host, PORT);
    Thread.sleep(1_000);
    socket.shutdownOutput();
    try {
      System.out.println(socket.getInputStream().read());
    } catch (IOException e) {
      System.out.println(e.getMessage());
    }
  }

  private static void interruptRead() throws Exception {
    ServerSocket server = new ServerSocket(PORT);
    Socket client = new Socket("localhost", PORT);
    Thread reader =
        new Thread(() -> {
          try {
            int read = client.getInputStream().read();
            System.out.println(read + " " + Thread.currentThread().isInterrupted());
          } catch (IOException e) {
            System.out.println(e);
          }
        });
    reader.start();
    Thread.sleep(100);
    reader.interrupt();
    Thread.sleep(100);
    server.accept().getOutputStream().write(5);
    reader.join();
  }

  /** Ends a blocking read of a channel by an interrupt, or else by closing the channel. */
  private static void endRead(boolean interrupt) throws Exception {
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server.bind(new InetSocketAddress(PORT));
      SocketChannel client = SocketChannel.open(new InetSocketAddress("localhost", PORT));
      Thread reader =
          new Thread(() -> {
            try {
              System.out.println(client.read(ByteBuffer.allocate(1)));
            } catch (IOException e) {
              System.out.println(e + ", open: " + client.isOpen());
            }
          });
      reader.start();
      Thread.sleep(100);
      if (interrupt) {
        reader.interrupt();
      } else {
        client.close();
      }
      reader.join();
    }
  }
}
