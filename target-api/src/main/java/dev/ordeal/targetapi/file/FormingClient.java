package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Runs the {@code form} of a target file once all nodes listen, and again until it succeeds. */
public final class FormingClient implements Client {
  /** The process for which a target file's target creates this client. No trial has so many. */
  public static final int PROCESS = Integer.MAX_VALUE / 2;

  private static final int PAUSE_MILLIS = 300;
  private static final int CONNECT_MILLIS = 1_000;

  private final Optional<AdminCall> form;
  private final ClientView view;
  private final String port;
  private final Duration limit;
  private volatile boolean closed;

  FormingClient(Optional<AdminCall> form, ClientView view, String port, Duration limit) {
    this.form = form;
    this.view = view;
    this.port = port;
    this.limit = limit;
  }

  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    return Probe.ask(() -> {
      if (form.isPresent()) {
        long deadline = System.nanoTime() + limit.toNanos();
        for (String node : view.nodes()) {
          retry(deadline, () -> requireListening(node));
        }
        retry(
            System.nanoTime() + limit.toNanos(), () -> form.get().run(view, port, Map.of(), limit));
      }
      return Completion.ok(null);
    });
  }

  private interface Attempt {
    void run() throws IOException, InterruptedException;
  }

  /** Reports the first error too, since later attempts may only trip over what that one left. */
  private void retry(long deadline, Attempt attempt) throws IOException, InterruptedException {
    Optional<String> first = Optional.empty();
    while (!closed) {
      try {
        attempt.run();
        return;
      } catch (IOException e) {
        String error = String.valueOf(e.getMessage()).strip();
        if (System.nanoTime() - deadline >= 0) {
          throw new IOException(
              error
                  + first
                      .filter(old -> !old.equals(error))
                      .map(old -> "; at first: " + old)
                      .orElse(""),
              e);
        }
        first = first.or(() -> Optional.of(error));
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    throw new IOException("the trial has ended");
  }

  /** A proxy in front of a node accepts every connection, and closes it if the node refuses. */
  private void requireListening(String node) throws IOException {
    HostPort address = view.address(node, port);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
      socket.setSoTimeout(PAUSE_MILLIS);
      try {
        if (socket.getInputStream().read() < 0) {
          throw new EOFException("it closes the connection");
        }
      } catch (SocketTimeoutException waitsForRequest) {
        // It listens.
      }
    } catch (IOException e) {
      throw new IOException(node + " does not listen: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
