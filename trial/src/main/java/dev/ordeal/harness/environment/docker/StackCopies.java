package dev.ordeal.harness.environment.docker;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.harness.environment.Environment;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.stack.Stack;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * What the copies of one Compose stack share while a search lasts: the ports on this machine, and
 * the names of containers, which only one copy could have. Thread-safe.
 *
 * <p>This type is internal.
 */
public final class StackCopies implements AutoCloseable {
  private boolean isAlone;
  private boolean lacksNames;
  private Optional<HostPorts> ports = Optional.empty();
  private final List<OwnProject> launched = new CopyOnWriteArrayList<>();

  /** Prepares for copies that run beside each other, or each alone. */
  public StackCopies(boolean isAlone) {
    this.isAlone = isAlone;
  }

  /** How one more copy is launched. */
  record Launch(StackCopies copies, boolean onlyCreates) {}

  /**
   * Returns the environment of one more copy.
   *
   * @param onlyCreates whether its trial starts the containers, so as to interrupt their first
   *     start
   */
  public Environment environment(boolean onlyCreates) {
    return new DockerEnvironment(new Launch(this, onlyCreates));
  }

  /** Has each later copy run alone, and returns whether that gives it names that earlier lacked. */
  public synchronized boolean runAlone() {
    boolean gainsNames = lacksNames;
    isAlone = true;
    lacksNames = false;
    return gainsNames;
  }

  /** Returns whether a new copy may give its containers these names of the file. */
  synchronized boolean allowsNames(List<String> names) {
    lacksNames |= !isAlone && !names.isEmpty();
    return isAlone;
  }

  void add(OwnProject copy) {
    launched.add(copy);
  }

  synchronized HostPorts ports(DockerClient client, Stack stack)
      throws EnvironmentException, IOException {
    if (ports.isEmpty()) {
      ports = Optional.of(new HostPorts(client, stack));
    }
    return ports.get();
  }

  /** Returns whether a connection from this machine has outlasted a run of the tests. */
  public synchronized boolean keepsClients() {
    return ports.filter(HostPorts::keepsClients).isPresent();
  }

  /** Measures the oldest copy that runs, which takes a few seconds. */
  public StackSize size() throws IOException {
    return StackSize.of(
        launched.stream()
            .filter(copy -> !copy.running().isEmpty())
            .findFirst()
            .orElse(launched.get(0)));
  }

  @Override
  public synchronized void close() {
    ports.ifPresent(HostPorts::close);
  }
}
