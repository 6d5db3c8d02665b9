package dev.ordeal.harness.target.paxos;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.workload.Client;

/**
 * Nodes that the user has set up. They remember the requests of earlier trials by the ids of their
 * clients, so each trial needs new ids.
 */
final class JoinedPaxos extends JoinedTarget {
  private final PaxosTarget paxos;

  JoinedPaxos(PaxosTarget paxos) {
    super(paxos);
    this.paxos = paxos;
  }

  @Override
  public Client client(int process, ClientView view) {
    return paxos.client(runName() + "-" + process, view);
  }
}
