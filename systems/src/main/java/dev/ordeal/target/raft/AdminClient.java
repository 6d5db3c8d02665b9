package dev.ordeal.target.raft;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.MaintainedTarget.Task;
import dev.ordeal.harness.target.Probe;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Sends requests to the {@link Admin} of a node. */
public final class AdminClient {
  public static final Task SNAPSHOT =
      new Task("snapshot", view -> ask(view, view.node(), "admin snapshot"));

  public static final Task TRANSFER_LEADERSHIP =
      new Task(
          "transfer-leadership",
          2,
          view -> ask(view, ask(view, view.node(), "leader"), "admin transfer " + view.node()));

  private AdminClient() {}

  public static CompletionStage<Boolean> changeMembers(
      ClientView view, long number, List<String> members) {
    return Probe.ask(() -> {
      ask(view, view.node(), "admin members " + number + " " + String.join(" ", members));
      return true;
    });
  }

  private static String ask(ClientView view, String node, String request) throws IOException {
    try (NodeConnection connection = new NodeConnection(view.address(node, NamedNodes.CLIENT))) {
      String[] answer = connection.ask(request).split(" ", 2);
      if (!answer[0].equals("ok")) {
        throw new IOException(answer[1]);
      }
      return answer[1];
    }
  }
}
