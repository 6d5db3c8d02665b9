package dev.ordeal.simulator.programs;

import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.SocketTimeoutException;

/** Sends and receives UDP: the arguments are a verb and an address, which may be a group. */
@SuppressWarnings("AddressSelection") // A simulated host has one address.
public final class Datagrams {
  private static final int PORT = 7;

  private Datagrams() {}

  /** Sends the numbers from 0 to 99, or prints which arrive until nothing does for a second. */
  public static void main(String[] arguments) throws Exception {
    InetAddress address = InetAddress.getByName(arguments[1]);
    try (MulticastSocket socket = new MulticastSocket(arguments[0].equals("send") ? 0 : PORT)) {
      if (arguments[0].equals("send")) {
        for (byte i = 0; i < 100; i++) {
          socket.send(new DatagramPacket(new byte[] {i}, 1, address, PORT));
          Thread.sleep(1);
        }
        return;
      }
      if (address.isMulticastAddress()) {
        socket.joinGroup(new InetSocketAddress(address, 0), null);
      }
      socket.setSoTimeout(1_000);
      DatagramPacket packet = new DatagramPacket(new byte[1], 1);
      while (true) {
        socket.receive(packet);
        System.out.println(packet.getData()[0]);
      }
    } catch (SocketTimeoutException e) {
      // All have arrived.
    }
  }
}
