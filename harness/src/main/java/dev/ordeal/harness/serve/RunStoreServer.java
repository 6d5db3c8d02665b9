package dev.ordeal.harness.serve;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.environments.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** An HTTP server that shows a run store to this machine only. */
public final class RunStoreServer implements AutoCloseable {

  /** Enough for a few browsers with six connections each, and for long downloads. */
  private static final int THREADS = 16;

  /** The time limit for a request, so that an incomplete one does not block a thread forever. */
  private static final int REQUEST_SECONDS_MAX = 30;

  private static final int BACKLOG = 64;
  private static final byte[] LOOPBACK = {127, 0, 0, 1};

  private final HttpServer server;
  private final ThreadPoolExecutor threads;

  private RunStoreServer(HttpServer server, ThreadPoolExecutor threads) {
    this.server = server;
    this.threads = threads;
  }

  /**
   * Starts the server.
   *
   * @param store the root of the run store
   * @param port the port on 127.0.0.1; 0 for any free port
   * @throws MissingStoreException if the store does not exist
   * @throws IOException if the port is not available, in one line
   */
  public static RunStoreServer start(Path store, int port) throws IOException {
    if (!Files.isDirectory(store)) {
      throw new MissingStoreException("the run store does not exist: " + store);
    }
    Path root = store.toRealPath();
    // The classes of the server read these properties when they are loaded.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    System.setProperty("sun.net.httpserver.maxReqTime", Integer.toString(REQUEST_SECONDS_MAX));
    InetAddress loopback = InetAddress.getByAddress("localhost", LOOPBACK);
    HttpServer server;
    try {
      server = HttpServer.create(new InetSocketAddress(loopback, port), BACKLOG);
    } catch (IOException e) {
      throw new IOException(
          "cannot listen on 127.0.0.1:"
              + port
              + ": "
              + e.getMessage()
              + "; use --port 0 for any free port",
          e);
    }
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            Threads.daemons("ordeal-serve"));
    threads.allowCoreThreadTimeOut(true);
    server.createContext("/", new Routes(root, new HostCheck(server.getAddress().getPort())));
    server.setExecutor(threads);
    server.start();
    return new RunStoreServer(server, threads);
  }

  /** Returns the address of the list of runs. */
  public URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
