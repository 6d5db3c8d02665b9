package dev.ordeal.target.jgroups.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.target.raft.Admin;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.raft.RaftLeaderException;
import org.jgroups.raft.RaftHandle;
import org.jgroups.util.NameCache;

/** A member of the cluster, as the library provides it. It answers each request with one line. */
final class Member {
  private static final String CLUSTER = "ordeal";

  private final KeyValueMachine machine = new KeyValueMachine();
  private final Optional<LibraryMap> library;
  private final RaftHandle handle;

  /**
   * Joins the cluster.
   *
   * @param channel not connected yet
   * @throws SecurityException if the cluster still counts an earlier process of this node
   */
  Member(JChannel channel, String name) throws Exception {
    channel.name(name).setReceiver(new ViewLog());
    library =
        "library".equals(System.getProperty("ordeal.machine"))
            ? Optional.of(new LibraryMap(channel))
            : Optional.empty();
    handle = library.isPresent() ? library.get().handle() : new RaftHandle(channel, machine);
    handle.raftId(name);
    handle.addRoleListener(role -> System.out.println("Role: " + role));
    try {
      channel.connect(CLUSTER);
    } catch (SecurityException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Answers {@code leader} with the leader's name, {@code peek KEY} with the value on this node,
   * {@code get KEY} with the result of a read-only command, and any other request with the result
   * of the replicated command, all after {@code ok}. A request that was surely not executed gets
   * {@code fail REASON}, one that may have been {@code info REASON}.
   */
  CompletionStage<String> answer(String request) {
    if (request.equals("leader")) {
      return CompletableFuture.completedFuture(leader());
    }
    try {
      return library.isPresent()
          ? CompletableFuture.completedFuture(library.get().execute(request))
          : execute(request);
    } catch (RaftLeaderException e) {
      return CompletableFuture.completedFuture("fail " + oneLine(e));
    } catch (Exception e) {
      return CompletableFuture.completedFuture("info " + oneLine(e));
    }
  }

  private CompletionStage<String> execute(String request) throws Exception {
    if (request.startsWith("peek ")) {
      return CompletableFuture.completedFuture("ok " + machine.get(request.split(" ", -1)[1]));
    }
    if (request.startsWith("get ")) {
      byte[] query = ("read " + request.split(" ", -1)[1]).getBytes(UTF_8);
      return handle.getAsync(query, 0, query.length).handle(Member::result);
    }
    byte[] command = request.getBytes(UTF_8);
    return handle.setAsync(command, 0, command.length).handle(Member::result);
  }

  Admin admin() {
    return new JGroupsAdmin(handle);
  }

  private String leader() {
    Address leader = handle.leader();
    return leader == null ? "fail no leader" : "ok " + NameCache.get(leader);
  }

  static String result(byte[] answer, Throwable problem) {
    if (problem != null) {
      return "info " + oneLine(problem);
    }
    return answer == null ? "info the command has no result" : new String(answer, UTF_8);
  }

  private static String oneLine(Throwable problem) {
    return problem.toString().replaceAll("\\s+", " ");
  }

  /** Prints who is in the cluster each time that changes, since elections depend on it. */
  private static final class ViewLog implements Receiver {
    @Override
    public void viewAccepted(View view) {
      System.out.println("View: " + view);
    }
  }
}
