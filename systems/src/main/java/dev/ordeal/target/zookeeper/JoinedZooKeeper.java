package dev.ordeal.target.zookeeper;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.RefusedLogin;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.zookeeper.KeeperException.Code;

/** ZooKeeper servers that the user has set up, with any ids, and perhaps with access control. */
final class JoinedZooKeeper extends JoinedTarget {
  private volatile boolean admitted;

  JoinedZooKeeper(ZooKeeperTarget usual) {
    super(usual);
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return super.ready(view).thenCompose(serves -> Probe.ask(() -> admitted || mayCreate(view)));
  }

  private boolean mayCreate(ClientView view) throws IOException {
    try (Session session =
        new Session(view.address(ZooKeeperTarget.CLIENT), ZooKeeperWrites.SINGLE)) {
      Code code = session.create("/" + runName(), "").toCompletableFuture().join().code();
      admitted =
          switch (code) {
            case OK, NODEEXISTS -> true;
            case NOAUTH, AUTHFAILED, SESSIONCLOSEDREQUIRESASLAUTH ->
                throw new IOException(
                    RefusedLogin.error(
                        code
                            + "; this client cannot log in, so let anyone create znodes below / or write a target file"));
            default -> throw new IOException("it cannot create a znode: " + code);
          };
      return true;
    }
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return Probe.ask(() ->
        new ServerStatus(view.address(ZooKeeperTarget.CLIENT)).leads()
            ? Map.of(ZooKeeperTarget.GROUP, view.node())
            : Map.of());
  }
}
