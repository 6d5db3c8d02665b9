/**
 * {@code RecoveryCheck} judges a stack by its ordinary tests, inside one trial. Its parts do the
 * following:
 *
 * <ul>
 *   <li>They send flows. {@code FlowSource} learns them from recorded runs of the tests, {@code
 *       TrafficSource} makes a {@code CopyTraffic} of them, and {@code FaultMoments} gets its
 *       requests under way just before each fault. A {@code FlowWatch} sees when the stack is back.
 *       Every request of Ordeal passes the {@code Resender}, which enforces the setting {@code
 *       traffic}, and is sent by {@code relay.pl}.
 *   <li>They keep repeated requests inside. An {@code EgressGuard} runs {@code egress.pl} in the
 *       engine's network, and asks the copy's {@code Egress} about each connection that leaves.
 *       Only shared hosts get through, and {@code EgressCheck} keeps a refusal from being blamed on
 *       the stack.
 *   <li>They break single calls. {@code CallTaps} run {@code calls.pl} in each container's network,
 *       and report the calls of one run to a {@code RecordedRun}, from which the {@code CallMap} is
 *       learned. A {@code CallBreaker} breaks the call, and {@code CallerRestarts} kills its caller
 *       where the fault needs that.
 *   <li>They overlap requests. An {@code OverlapRun} sends a copy of one request of a flow, and
 *       {@code OverlapSteps} measures the orders that could explain an overlap.
 *   <li>They look for lost work. {@code ItemClients} hand in items around each fault, and an {@code
 *       ItemLedger} counts how often each was finished.
 *   <li>They interrupt a first start. {@code InterruptedStart} kills a service amid its calls, and
 *       {@code FirstStart} judges the result.
 *   <li>They explain the result. {@code RecoveryEvidence} collects logs and connections, from which
 *       {@code FailedRun} makes the {@code Diagnosis}, and {@code Warnings} finds what a stack did
 *       wrong although it recovered.
 * </ul>
 */
package dev.ordeal.recovery.check;
