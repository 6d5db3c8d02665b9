package org.example.till;

import java.io.IOException;
import java.net.InetSocketAddress;

/** Passes each line on to a {@link Ledger}, again and again until it gets an answer. */
public final class Till {
  private Till() {}

  /** Listens at a host and a port, for the ledger at an address. */
  public static void main(String[] arguments) throws Exception {
    Lines.serve(
        new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])),
        line -> {
          while (true) {
            try {
              return Lines.ask(arguments[2], line);
            } catch (IOException e) {
              Thread.sleep(100);
            }
          }
        });
  }
}
