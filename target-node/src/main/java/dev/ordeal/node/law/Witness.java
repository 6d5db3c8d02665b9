package dev.ordeal.node.law;

import dev.ordeal.node.invariant.NodeObserver;
import dev.ordeal.node.paxos.GroupView;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Output;
import dev.ordeal.node.paxos.Request;
import java.util.List;

/**
 * Reports what one node does.
 *
 * @deprecated use {@link NodeObserver}
 */
@Deprecated
public final class Witness {
  private final NodeObserver observer;

  Witness(NodeObserver observer) {
    this.observer = observer;
  }

  /** As {@link NodeObserver#recovered}. */
  public void recovered(long process, List<LogRecord> records) {
    observer.recovered(process, 0, records);
  }

  /** As {@link NodeObserver#heard}. */
  public void heard(String peer, long sender, long welcomed) {
    observer.heard(peer, sender, welcomed);
  }

  /** As {@link NodeObserver#placed}. */
  public void placed(List<List<String>> members) {
    observer.placed(members);
  }

  /** As {@link NodeObserver#wouldPlace}. */
  public void wouldPlace(List<List<String>> before, List<List<String>> after, String joining) {
    observer.wouldPlace(before, after, joining);
  }

  /** As {@link NodeObserver#persisting}. */
  public void persisting(Output.Persist persist) {
    observer.persisting(persist);
  }

  /** As {@link NodeObserver#durable}. */
  public void durable(long ticket) {
    observer.durable(ticket);
  }

  /** As {@link NodeObserver#released}. */
  public void released(Output.Send send) {
    observer.released(send);
  }

  /** As {@link NodeObserver#stepped}. */
  public void stepped(List<GroupView> groups) {
    observer.stepped(groups);
  }

  /** As {@link NodeObserver#invoked}. */
  public void invoked(long call, int group, Request request) {
    observer.invoked(call, group, request);
  }

  /** As {@link NodeObserver#answered}. */
  public void answered(Output.Answer answer) {
    observer.answered(answer);
  }

  /** As {@link NodeObserver#crashed}. */
  public void crashed() {
    observer.crashed();
  }

  /** As {@link NodeObserver#failed}. */
  public void failed(Throwable cause) {
    observer.failed(cause.toString());
  }
}
