package dev.ordeal.simulator.tcp;

import java.net.InetAddress;
import java.util.concurrent.Callable;

/** The network between the client and the server of one case. */
interface Network {
  InetAddress server() throws Exception;

  /** Opens a socket on the server's host. */
  <T> T atServer(Callable<T> open) throws Exception;

  /** Sets the directions in which all packets are dropped. */
  void drop(boolean toServer, boolean toClient) throws Exception;

  /** Makes the server's host forget its side of a connection, without a packet. */
  void reboot(Connection peer, Connection accepted) throws Exception;

  /** Closes a socket with an unread byte, and loses the reset that this causes. */
  default void abortInCut(Connection socket, Connection peer) throws Exception {
    peer.write(2);
    socket.read();
    // The answer carries the acknowledgement.
    socket.write(1);
    peer.read();
    cut();
    socket.socket().close();
    Thread.sleep(500);
    heal();
  }

  default void cut() throws Exception {
    drop(true, true);
  }

  default void heal() throws Exception {
    drop(false, false);
  }
}
