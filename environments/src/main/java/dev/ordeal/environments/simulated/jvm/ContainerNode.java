package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.net.Attachment;
import dev.ordeal.simulator.net.HostPorts;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a test's container engine can do to a node, once that is created. None of it counts as a
 * fault.
 */
public final class ContainerNode {
  private final JvmDeployment deployment;
  private final Host test;
  private final String name;

  ContainerNode(JvmDeployment deployment, Host test, String name) {
    this.deployment = deployment;
    this.test = test;
    this.name = name;
  }

  private JvmMachine machine() {
    return deployment.machine(name);
  }

  public String name() {
    return name;
  }

  public LinuxHost linux() {
    return new LinuxHost(machine().host());
  }

  public String address() {
    return machine().host().address().getHostAddress();
  }

  /** Returns the address of the test's host, which stands for the machine of the engine. */
  public InetAddress gateway() {
    return test.address();
  }

  /** Returns the time of day of the test's host. */
  public Instant date() {
    return Instant.EPOCH.plusNanos(test.clock().nanosSince(0, deployment.loop().now()));
  }

  public Map<String, String> variables() {
    return machine().launch().environment();
  }

  /** Makes one of its ports reachable at a port of the test's host. */
  public void map(int port, int ofTest) {
    HostPorts.of(test.network()).map(ofTest, machine().host().network(), port);
  }

  /** Replaces its networks and names. */
  public void attach(Attachment place) {
    Host host = machine().host();
    host.network().names().attach(place, host::isRunning);
  }

  public boolean listens(int port) {
    return machine().host().network().listens(port);
  }

  public boolean isRunning() {
    return machine().lives();
  }

  public boolean isPaused() {
    return machine().host().isPaused();
  }

  public OptionalInt exitCode() {
    return machine().exitCode();
  }

  /** Returns Docker's word for its health, if it has a check. */
  public Optional<String> health() {
    return machine().health().map(check -> check.health().name().toLowerCase(Locale.ROOT));
  }

  public void start() {
    machine().start();
  }

  public void terminate() {
    machine().terminate();
  }

  public void kill() {
    machine().kill("the test stops it");
  }

  public void pause() {
    machine().pause();
  }

  public void resume() {
    machine().resume();
  }

  /** Makes all its files durable. */
  public void syncDisk() {
    machine().syncDisk();
  }
}
