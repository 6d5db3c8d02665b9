package dev.ordeal.simulator.programs;

import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;

/** Sends messages to n2, or takes them there. */
@SuppressWarnings("AddressSelection") // A simulated host has one address.
public final class Streams {
  private static final int PORT = 7;
  private static final int SIZE = 10_000;

  private Streams() {}

  /** The first argument says what to do. */
  public static void main(String[] arguments) throws Exception {
    if (arguments[0].equals("send")) {
      Socket socket = new Socket("n2", PORT);
      new Thread(() -> send(socket, 'a')).start();
      new Thread(() -> send(socket, 'b')).start();
      return;
    }
    try (ServerSocket server = new ServerSocket(PORT);
        InputStream in = server.accept().getInputStream()) {
      Thread.sleep(1_000);
      System.out.println("waiting " + in.available());
      byte[] message = new byte[SIZE];
      boolean whole = true;
      int reads = 0;
      for (int i = 0; i < 20; i++) {
        for (int read = 0; read < SIZE; reads++) {
          read += in.read(message, read, SIZE - read);
        }
        whole &= Arrays.equals(message, 0, SIZE - 1, message, 1, SIZE);
      }
      System.out.println("whole " + whole + " after " + reads + " reads");
    }
  }

  private static void send(Socket socket, char letter) {
    byte[] message = new byte[SIZE];
    Arrays.fill(message, (byte) letter);
    try {
      for (int i = 0; i < 10; i++) {
        socket.getOutputStream().write(message);
        Thread.sleep(letter == 'a' ? 200 : 210);
      }
    } catch (IOException | InterruptedException e) {
      System.out.println(e.getMessage());
    }
  }
}
