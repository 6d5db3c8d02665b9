package dev.ordeal.simulator.tcp;

import static java.net.StandardSocketOptions.SO_RCVBUF;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.OptionalInt;
import java.util.concurrent.Callable;

/** The ways in which a Java program can use TCP. */
enum SocketKind {
  SOCKET,
  SOCKET_OF_CHANNEL,
  SELECTED,
  ASYNCHRONOUS;

  Connection open() throws IOException {
    return switch (this) {
      case SOCKET -> new Connection.Blocking(new Socket());
      case SOCKET_OF_CHANNEL -> new Connection.Blocking(SocketChannel.open().socket());
      case SELECTED -> new Connection.Selected(SocketChannel.open());
      case ASYNCHRONOUS -> new Connection.Asynchronous(AsynchronousSocketChannel.open());
    };
  }

  /** Listens, and returns what accepts the next connection. */
  Callable<Connection> listen(SocketAddress at, int backlog, OptionalInt receiveBuffer)
      throws IOException {
    if (this == ASYNCHRONOUS) {
      AsynchronousServerSocketChannel server = AsynchronousServerSocketChannel.open();
      if (receiveBuffer.isPresent()) {
        server.setOption(SO_RCVBUF, receiveBuffer.getAsInt());
      }
      server.bind(at, backlog);
      return () -> new Connection.Asynchronous(server.accept().get());
    }
    ServerSocket server = this == SOCKET ? new ServerSocket() : ServerSocketChannel.open().socket();
    if (receiveBuffer.isPresent()) {
      server.setReceiveBufferSize(receiveBuffer.getAsInt());
    }
    server.bind(at, backlog);
    return () ->
        this == SELECTED
            ? new Connection.Selected(server.getChannel().accept())
            : new Connection.Blocking(server.accept());
  }
}
