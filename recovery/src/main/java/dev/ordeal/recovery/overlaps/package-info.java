/**
 * Asks whether the requests of an application are linearizable, with the application as its own
 * model: whatever it answers to overlapping requests, it must also answer to some order of them,
 * one at a time.
 *
 * <p>A copy of a request is sent just before its original, and the reply to one of the copy's calls
 * is held back while the flow goes on. So nothing depends on luck. A flow that makes no progress is
 * waiting for a lock of the copy, and the reply is then released early.
 *
 * <p>The allowed outcomes are measured by sending the same copy alone, before or after each request
 * that it overlapped. If no such order explains the answers, the overlap is repeated, and each
 * order is tried with a copy that is held just as long. Only harm that shows both times counts.
 */
package dev.ordeal.recovery.overlaps;
