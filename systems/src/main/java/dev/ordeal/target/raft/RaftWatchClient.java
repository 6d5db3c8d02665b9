package dev.ordeal.target.raft;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.StoredText;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import dev.ordeal.workload.WatchWorkload;
import dev.ordeal.workload.Watched;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Runs the workload {@code watch}, in the protocol of {@link RaftClient}. A node answers {@code
 * change KEY VALUE} with a revision, and {@code watch KEY AFTER} with the revision that it has
 * reached and each change as {@code REVISION=VALUE}.
 */
public final class RaftWatchClient extends BlockingClient<NodeConnection> {
  private final ClientView view;
  private final String port;

  /** Takes the name of the port for clients. */
  public RaftWatchClient(ClientView view, String port) {
    this.view = view;
    this.port = port;
  }

  @Override
  protected NodeConnection connect() throws IOException {
    return new NodeConnection(view.address(port));
  }

  @Override
  protected Object execute(NodeConnection connection, Operation operation)
      throws IOException, RefusedException {
    String[] answer =
        RaftClient.ask(
            node -> view.address(node, port),
            connection,
            operation.f(),
            operation.key(),
            String.valueOf(operation.value()));
    String[] words = answer[1].split(" ", -1);
    long revision = Long.parseLong(words[0]);
    if (!operation.f().equals(WatchWorkload.NAME)) {
      return revision;
    }
    return new Watched(
            (Long) operation.value(),
            revision,
            Stream.of(words).skip(1).map(RaftWatchClient::change).toList())
        .toJson();
  }

  private static Watched.Change change(String text) {
    String[] parts = text.split("=", 2);
    return new Watched.Change(
        Long.parseLong(parts[0]),
        parts[1].equals("null")
            ? OptionalLong.empty()
            : OptionalLong.of(StoredText.number(parts[1])));
  }
}
