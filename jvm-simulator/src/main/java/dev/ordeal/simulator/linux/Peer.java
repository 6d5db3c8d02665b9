package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;

/** A process at an end of a Unix domain socket, with the user that it had then. */
record Peer(int process, Owner owner) {
  static final Peer UNKNOWN = new Peer(0, Owner.ORDINARY);

  static Peer of(Call call) {
    return new Peer(call.process().id(), call.credentials().effective());
  }

  /** Returns its {@code struct ucred}. */
  byte[] bytes() {
    return Struct.ints(process, owner.user(), owner.group());
  }
}
