package dev.ordeal.harness.serve;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;

/**
 * Shows a run store to a browser on this machine.
 *
 * @deprecated use {@link RunStoreServer}
 */
@Deprecated
public final class Serving implements AutoCloseable {
  private final RunStoreServer server;

  private Serving(RunStoreServer server) {
    this.server = server;
  }

  /** Starts the server on a port of 127.0.0.1; 0 for any free port. */
  public static Serving begin(Path store, int port) throws IOException {
    return new Serving(RunStoreServer.start(store, port));
  }

  /** Returns the address of the first page. */
  public URI address() {
    return server.address();
  }

  @Override
  public void close() {
    server.close();
  }
}
