/**
 * What the tests of a stack ask of it, and the calls that this causes between its services. A
 * {@link dev.ordeal.recovery.calls.RecordedRun} follows one run, and a {@link
 * dev.ordeal.recovery.calls.CallMap} has the calls that all runs make. Recorded bytes stay in
 * memory; only the names of {@link dev.ordeal.recovery.calls.CallNames} are stored.
 *
 * <p>A call is identified by its two services, the request that causes it, and its name. Where no
 * name can be read, as with TLS, its position takes the name's place. A worker gets no request
 * itself, so its calls are counted from the write that leaves its job.
 *
 * <p>Some bugs need more than one broken call. A pool that leaks on each error fails only once it
 * is empty, so the same call is broken many times. A call that fills a cache is made only once, so
 * its caller is restarted to bring it back.
 */
package dev.ordeal.recovery.calls;
