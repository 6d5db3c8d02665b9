package dev.ordeal.node;

import dev.ordeal.node.config.BadConfigException;
import dev.ordeal.node.config.ConfigReader;
import dev.ordeal.node.config.NodeConfig;
import dev.ordeal.node.mutants.Mutants;
import dev.ordeal.node.policy.Policies;
import dev.ordeal.node.server.Ending;
import dev.ordeal.node.server.NodeServer;
import dev.ordeal.node.server.StartException;
import java.nio.file.Path;
import java.security.Security;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs a node: {@code java -jar target-node.jar --config FILE}.
 *
 * <p>Exit codes, each but the last with one line on standard error:
 *
 * <ul>
 *   <li>1: the node cannot start, because a port is taken or the data directory is unusable
 *   <li>3: the log is damaged or belongs to another node; a new start would end the same way
 *   <li>4: the node halted, because its log could not be written or because of a bug
 *   <li>254: the arguments or the configuration are wrong
 *   <li>143: the node stopped cleanly after SIGTERM
 * </ul>
 */
public final class Main {

  private static final int CANNOT_START = 1;
  private static final int LOG_REFUSED = 3;
  private static final int HALTED = 4;
  private static final int BAD_ARGUMENTS = 254;

  private static final String USAGE = "usage: java -jar target-node.jar --config FILE";

  private Main() {}

  /** Runs until the node is stopped. */
  public static void main(String[] args) throws InterruptedException {
    // Netty does not need sun.misc.Unsafe here, and new JDKs warn about it.
    System.setProperty("io.netty.noUnsafe", "true");
    System.exit(run(args));
  }

  private static int run(String[] args) throws InterruptedException {
    if (args.length == 1 && args[0].equals("--help")) {
      System.out.println(USAGE);
      return 0;
    }
    if (args.length != 2 || !args[0].equals("--config")) {
      return complain(BAD_ARGUMENTS, USAGE);
    }
    NodeConfig config;
    Policies policies;
    try {
      config = ConfigReader.read(Path.of(args[1]));
      policies = Mutants.policies(config.plant());
    } catch (BadConfigException e) {
      return complain(BAD_ARGUMENTS, e.getMessage());
    } catch (IllegalArgumentException e) {
      return complain(BAD_ARGUMENTS, args[1] + ": plant: " + e.getMessage());
    }
    // A peer's name may start to resolve at any time, so failed lookups must not be cached.
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    Security.setProperty("networkaddress.cache.ttl", "1");
    NodeLogging.configure();
    return serve(config, policies);
  }

  private static int serve(NodeConfig config, Policies policies) throws InterruptedException {
    try {
      AtomicReference<NodeServer> server =
          new AtomicReference<>(NodeServer.start(config, policies));
      Runtime.getRuntime().addShutdownHook(new Thread(() -> server.get().close(), "stop"));
      while (server.get().awaitEnd() instanceof Ending.Outdated outdated) {
        server.set(server.get().restart(outdated));
      }
      return server.get().awaitEnd() instanceof Ending.Halted ? HALTED : 0;
    } catch (StartException e) {
      return complain(e.logRefused() ? LOG_REFUSED : CANNOT_START, e.getMessage());
    }
  }

  private static int complain(int code, String message) {
    System.err.println("target-node: " + message);
    return code;
  }
}
