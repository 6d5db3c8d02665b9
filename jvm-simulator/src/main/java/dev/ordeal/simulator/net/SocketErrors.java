package dev.ordeal.simulator.net;

import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.UnresolvedAddressException;

/** A channel's socket throws checked exceptions where the channel throws unchecked ones. */
final class SocketErrors {
  interface Call<T> {
    T run() throws IOException;
  }

  private SocketErrors() {}

  static <T> T translated(Call<T> call) throws IOException {
    try {
      return call.run();
    } catch (NotYetConnectedException e) {
      throw new SocketException("Socket is not connected");
    } catch (AlreadyBoundException e) {
      throw new SocketException("Already bound");
    } catch (NotYetBoundException e) {
      throw new SocketException("Socket is not bound yet");
    } catch (UnresolvedAddressException e) {
      throw new SocketException("Unresolved address");
    }
  }
}
