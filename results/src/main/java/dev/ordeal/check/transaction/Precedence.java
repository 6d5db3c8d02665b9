package dev.ordeal.check.transaction;

import dev.ordeal.check.transaction.Contradiction.Reason;
import dev.ordeal.check.transaction.Contradiction.Step;
import dev.ordeal.check.transaction.Digraph.EdgeSink;
import dev.ordeal.check.transaction.IsolationLevel.Reads;
import dev.ordeal.check.transaction.IsolationLevel.Timing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The graph of which transactions must come before which others at a level. The level holds if and
 * only if the graph has no cycle.
 *
 * <p>A transaction is one node. At the levels of snapshot isolation it is two: its begin and its
 * commit. Other nodes each replace many edges, so that the size of the graph is linear in the
 * history: {@code written} and {@code replaced} for each version, one for each transaction of a
 * session, and one for each epoch. A path over such nodes from one transaction to the next stands
 * for one reason.
 */
final class Precedence implements ShortestCycle.Meaning {
  private static final int NONE = Transactions.NONE;

  /**
   * One chain of versions that comes before another one of the same key.
   *
   * @param assumed whether the history leaves open which of the two came first
   * @param shown a transaction whose reads show this order, or none
   * @param reason {@link Reason#SESSION} or {@link Reason#REAL_TIME} if the reader had to see the
   *     first write because of that order
   */
  record Link(int before, int after, boolean assumed, int shown, Reason reason) {
    Link(int before, int after, boolean assumed) {
      this(before, after, assumed, NONE, Reason.WRITE_WRITE);
    }
  }

  private final Transactions transactions;
  private final Observations observations;
  private final VersionOrder order;
  private final VersionChains versions;
  private final IsolationLevel level;
  private final List<Link> links;
  private final boolean replaces;
  private final int versionNodes;
  private final int linkNodes;
  private final int timeNodes;

  Precedence(
      Transactions transactions,
      Observations observations,
      VersionOrder order,
      IsolationLevel level,
      List<Link> links) {
    this.transactions = transactions;
    this.observations = observations;
    this.order = order;
    this.versions = order.versions();
    this.level = level;
    this.links = links;
    this.replaces = level.reads().compareTo(Reads.SNAPSHOT) >= 0;
    this.versionNodes = (level.snapshots() ? 2 : 1) * transactions.size();
    this.linkNodes = versionNodes + 2 * versions.slots();
    this.timeNodes = linkNodes + 2 * links.size();
  }

  Digraph graph() {
    return switch (level.timing()) {
      case NONE -> new Digraph(timeNodes, this::tell);
      case SESSION ->
          new Digraph(
              timeNodes + transactions.size(),
              sink -> {
                tell(sink);
                sessions(sink);
              });
      case REAL_TIME -> {
        Epochs epochs = new Epochs(transactions.calls());
        yield new Digraph(
            timeNodes + epochs.size(),
            sink -> {
              tell(sink);
              epochs.tell(observations, transactions, timeNodes, this::commit, sink);
            });
      }
    };
  }

  @Override
  public boolean isTransaction(int node) {
    return node < versionNodes;
  }

  @Override
  public int transaction(int node) {
    return node < transactions.size() ? node : node - transactions.size();
  }

  private int commit(int transaction) {
    return level.snapshots() ? transactions.size() + transaction : transaction;
  }

  /**
   * Returns the node for the moment at which a version is written. Its writer comes before it. All
   * transactions that read this version or write a later one come after it.
   */
  private int written(int slot) {
    return versionNodes + 2 * slot;
  }

  /**
   * Returns the node for the moment at which a version replaces the one before. All transactions
   * that read an earlier version come before it. Those that write this or a later one come after
   * it.
   */
  private int replaced(int slot) {
    return versionNodes + 2 * slot + 1;
  }

  private void tell(EdgeSink sink) {
    if (level.snapshots()) {
      for (int each = 0; each < transactions.size(); each++) {
        if (observations.committed(each)) {
          sink.edge(each, commit(each));
        }
      }
    }
    for (int chain = 0; chain < versions.chains(); chain++) {
      for (int slot = versions.begin(chain); slot < versions.end(chain); slot++) {
        version(slot, slot + 1 < versions.end(chain), sink);
      }
    }
    for (int read = 0; read < observations.size(); read++) {
      read(read, sink);
    }
    for (int i = 0; i < links.size(); i++) {
      link(i, sink);
    }
  }

  private void version(int slot, boolean hasNext, EdgeSink sink) {
    boolean ordered = order.ordered(versions.key(slot));
    int writer = versions.writer(slot);
    if (writer != NONE) {
      sink.edge(commit(writer), written(slot));
      if (ordered && hasNext) {
        sink.edge(written(slot), versions.writer(slot + 1));
        sink.edge(written(slot), written(slot + 1));
      }
      if (replaces) {
        sink.edge(replaced(slot), commit(writer));
      }
    }
    if (replaces && ordered && slot > 0) {
      sink.edge(replaced(slot), replaced(slot + 1));
    }
  }

  private void read(int read, EdgeSink sink) {
    int slot = order.slotOfRead(read);
    int reader = observations.reader(read);
    if (versions.writer(slot) != NONE) {
      sink.edge(written(slot), reader);
    }
    if (replaces) {
      if (versions.writer(slot + 1) != reader) {
        sink.edge(reader, replaced(slot + 1));
      } else if (order.ordered(versions.key(slot))) {
        sink.edge(reader, replaced(slot + 2));
      }
    }
  }

  private void link(int number, EdgeSink sink) {
    Link link = links.get(number);
    int end = versions.end(link.before());
    int next = versions.writer(versions.begin(link.after()));
    int node = linkNodes + 2 * number;
    if (versions.writer(end - 1) != NONE) {
      sink.edge(written(end - 1), node);
      sink.edge(node, next);
    }
    if (replaces) {
      sink.edge(replaced(end), node + 1);
      sink.edge(node + 1, commit(next));
    }
  }

  private void sessions(EdgeSink sink) {
    Map<Integer, Integer> last = new HashMap<>();
    for (int each = 0; each < transactions.size(); each++) {
      if (observations.committed(each)) {
        Integer before = last.put(transactions.calls().process(each), each);
        sink.edge(timeNodes + each, each);
        if (before != null) {
          sink.edge(commit(before), timeNodes + each);
          sink.edge(timeNodes + before, timeNodes + each);
        }
      }
    }
  }

  @Override
  public Step step(int from, int via, int last, int to) {
    int begin = transaction(from);
    int end = transaction(to);
    if (via >= timeNodes) {
      Reason reason = level.timing() == Timing.SESSION ? Reason.SESSION : Reason.REAL_TIME;
      return new Step(begin, end, reason, NONE, NONE, NONE, NONE);
    }
    int slot = (via - versionNodes) / 2;
    int key = versions.key(slot);
    boolean replaced = (via - versionNodes) % 2 == 1;
    int first = NONE;
    int second = NONE;
    int shown = versions.shown(slot);
    Reason reason = Reason.WRITE_WRITE;
    if (last >= linkNodes) {
      Link link = links.get((last - linkNodes) / 2);
      shown = link.shown() == NONE ? shown : link.shown();
      reason = link.reason();
      if (link.assumed()) {
        first = versions.writer(versions.begin(link.before()));
        second = versions.writer(versions.begin(link.after()));
      }
    }
    if (replaced) {
      return new Step(begin, end, Reason.READ_WRITE, key, NONE, first, second);
    }
    boolean write = last >= linkNodes || (order.ordered(key) && writesAfter(slot, end));
    return new Step(
        begin, end, write ? reason : Reason.WRITE_READ, key, write ? shown : NONE, first, second);
  }

  /** Returns whether a transaction wrote a later version in the same chain. */
  private boolean writesAfter(int slot, int transaction) {
    for (int later = slot + 1; versions.writer(later) != NONE; later++) {
      if (versions.writer(later) == transaction) {
        return true;
      }
    }
    return false;
  }
}
