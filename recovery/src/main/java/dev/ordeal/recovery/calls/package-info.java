/**
 * What the tests of a stack ask of it, and the calls that this causes between its services. A
 * {@link dev.ordeal.recovery.calls.RecordedRun} follows one run, and a {@link
 * dev.ordeal.recovery.calls.CallMap} has the calls that all runs make. Recorded bytes stay in
 * memory; only the names of {@link dev.ordeal.recovery.calls.CallNames} are stored.
 */
package dev.ordeal.recovery.calls;
