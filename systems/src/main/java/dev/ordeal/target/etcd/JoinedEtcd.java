package dev.ordeal.target.etcd;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Nodes of etcd that the user has set up, and which may ask for a login. */
final class JoinedEtcd extends JoinedTarget {
  JoinedEtcd(EtcdTarget usual) {
    super(usual);
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return super.ready(view).thenCompose(healthy -> Probe.ask(() -> healthy && mayRead(view)));
  }

  private boolean mayRead(ClientView view)
      throws IOException, RefusedException, InterruptedException {
    try (JsonHttp node = new JsonHttp(view.address(EtcdTarget.CLIENT))) {
      node.post("/v3/kv/range", Map.of("key", EtcdClient.base64(runName()), "serializable", true));
      return true;
    } catch (IOException e) {
      throw String.valueOf(e.getMessage()).contains("user name is empty")
          ? new IOException(
              RefusedLogin.error(
                  "this client cannot log in, so turn authentication off or write a target file"),
              e)
          : e;
    }
  }
}
