package dev.ordeal.simulator.tcp;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/** A socket of any kind. Each call waits until it is done. */
interface Connection {
  Closeable socket();

  <T> void set(SocketOption<T> option, T value) throws IOException;

  void connect(SocketAddress to) throws Exception;

  /** Reads one byte; returns 1, or -1 at the end. */
  int read() throws Exception;

  /** Writes so many bytes, and returns their number. */
  int write(int bytes) throws Exception;

  record Blocking(Socket socket) implements Connection {
    @Override
    public <T> void set(SocketOption<T> option, T value) throws IOException {
      socket.setOption(option, value);
    }

    @Override
    public void connect(SocketAddress to) throws IOException {
      socket.connect(to);
    }

    @Override
    public int read() throws IOException {
      return socket.getInputStream().read(new byte[1]);
    }

    @Override
    public int write(int bytes) throws IOException {
      socket.getOutputStream().write(new byte[bytes]);
      return bytes;
    }
  }

  record Selected(SocketChannel socket) implements Connection {
    @Override
    public <T> void set(SocketOption<T> option, T value) throws IOException {
      socket.setOption(option, value);
    }

    @Override
    public void connect(SocketAddress to) throws IOException {
      socket.configureBlocking(false);
      if (!socket.connect(to)) {
        await(SelectionKey.OP_CONNECT);
        socket.finishConnect();
      }
    }

    @Override
    public int read() throws IOException {
      await(SelectionKey.OP_READ);
      return socket.read(ByteBuffer.allocate(1));
    }

    @Override
    public int write(int bytes) throws IOException {
      for (ByteBuffer data = ByteBuffer.allocate(bytes); data.hasRemaining(); ) {
        await(SelectionKey.OP_WRITE);
        socket.write(data);
      }
      return bytes;
    }

    private void await(int operation) throws IOException {
      try (Selector selector = Selector.open()) {
        socket.configureBlocking(false).register(selector, operation);
        selector.select();
      }
    }
  }

  record Asynchronous(AsynchronousSocketChannel socket) implements Connection {
    @Override
    public <T> void set(SocketOption<T> option, T value) throws IOException {
      socket.setOption(option, value);
    }

    @Override
    public void connect(SocketAddress to) throws Exception {
      socket.connect(to).get();
    }

    @Override
    public int read() throws Exception {
      return socket.read(ByteBuffer.allocate(1)).get();
    }

    @Override
    public int write(int bytes) throws Exception {
      for (ByteBuffer data = ByteBuffer.allocate(bytes); data.hasRemaining(); ) {
        socket.write(data).get();
      }
      return bytes;
    }
  }
}
