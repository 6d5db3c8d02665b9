package dev.ordeal.environments.simulated;

import dev.ordeal.environments.simulated.machine.MachineWorld;
import dev.ordeal.harness.target.Violation;

/**
 * The context that all parts of a simulated cluster share.
 *
 * @param loop runs all tasks
 * @param trace records all events
 * @param conditions the behaviour without injected faults
 * @param violations the violated invariants
 * @param messages the messages between nodes, if they are recorded
 */
record SimWorld(
    VirtualLoop loop,
    TraceHash trace,
    Conditions conditions,
    ViolationLog violations,
    MessageLog messages)
    implements MachineWorld {

  SimWorld(VirtualLoop loop, TraceHash trace, Conditions conditions, ViolationLog violations) {
    this(loop, trace, conditions, violations, new MessageLog());
  }

  /** Records the violation of an invariant. */
  void violated(Violation violation) {
    violations.add(violation, loop.now(), trace.events());
  }

  @Override
  public void note(String what, String where, long detail) {
    trace.note(loop.now(), what, where, detail);
  }

  /** Records an event with data in the trace. */
  void note(String what, String where, byte[] bytes) {
    trace.note(loop.now(), what, where, bytes);
  }
}
