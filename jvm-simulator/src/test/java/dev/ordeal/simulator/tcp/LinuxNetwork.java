package dev.ordeal.simulator.tcp;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Real sockets on the loopback of a new network namespace, where iptables drops packets. */
public final class LinuxNetwork implements Network {
  private final int port;
  private boolean dropsToServer;
  private boolean dropsToClient;

  private LinuxNetwork(int port) {
    this.port = port;
  }

  /** Runs all cases at once, each on its own port. */
  public static void main(String[] arguments) throws Exception {
    if (Files.readString(Path.of("/proc/net/fib_trie")).contains("127.0.0.1")) {
      throw new IllegalStateException("this changes the network: run it under unshare --net");
    }
    run("ip link set lo up mtu 1500");
    // Linux then gives up within 20 s, instead of a quarter of an hour.
    Files.writeString(Path.of("/proc/sys/net/ipv4/tcp_retries2"), "5");
    Files.writeString(Path.of("/proc/sys/net/ipv4/tcp_syn_retries"), "3");
    List<Future<String>> lines = new ArrayList<>();
    for (Cases.Case each : Cases.ALL) {
      for (SocketKind kind : SocketKind.values()) {
        int port = 7000 + lines.size();
        lines.add(Cases.start(() -> new Cases(new LinuxNetwork(port), kind, port).run(each)));
      }
    }
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    for (Future<String> line : lines) {
      System.out.println(
          Cases.outcome(() -> line.get(end - System.nanoTime(), TimeUnit.NANOSECONDS)));
    }
  }

  @Override
  public InetAddress server() {
    return InetAddress.getLoopbackAddress();
  }

  @Override
  public <T> T atServer(Callable<T> open) throws Exception {
    return open.call();
  }

  @Override
  public void drop(boolean toServer, boolean toClient) throws Exception {
    if (toClient != dropsToClient) {
      setRule("--sport", toClient);
    }
    if (toServer != dropsToServer) {
      setRule("--dport", toServer);
    }
    dropsToServer = toServer;
    dropsToClient = toClient;
  }

  private void setRule(String side, boolean drops) throws Exception {
    run("iptables -w %s INPUT -p tcp %s %s -j DROP".formatted(drops ? "-A" : "-D", side, port));
  }

  @Override
  public void reboot(Connection peer, Connection accepted) throws Exception {
    abortInCut(accepted, peer);
  }

  private static void run(String command) throws IOException, InterruptedException {
    Process process;
    synchronized (Cases.SPAWNING) {
      process = new ProcessBuilder(command.split(" ")).inheritIO().start();
    }
    if (process.waitFor() != 0) {
      throw new IOException(command + " has failed");
    }
  }
}
