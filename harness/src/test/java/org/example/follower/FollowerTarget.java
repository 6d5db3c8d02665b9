package org.example.follower;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.example.fragile.FragileTarget;

/** The clients of the {@link FragileTarget}, with servers that are correct but slow to recover. */
public final class FollowerTarget implements Target {
  private final FragileTarget clients = new FragileTarget();

  @Override
  public String name() {
    return "follower";
  }

  @Override
  public String description() {
    return "servers that need 100 s to catch up";
  }

  @Override
  public List<Port> ports() {
    return clients.ports();
  }

  @Override
  public Launch launch(NodeView view) {
    ClassPath classes = ClassPath.of().withClassesOf(Follower.class);
    return Launch.of(JavaProgram.of(classes, Follower.class.getName()).command(view));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return clients.ready(view);
  }

  @Override
  public Client client(int process, ClientView view) {
    return clients.client(process, view);
  }
}
