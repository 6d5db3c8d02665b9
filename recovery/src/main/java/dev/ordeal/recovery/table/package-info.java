/**
 * Fills a recovery table. Each cell, broken call and first start is a {@code Question}. The {@code
 * TableMachine} makes all decisions without any I/O, and a {@code TableRun} carries them out on the
 * copies of a {@code Place}.
 *
 * <p>Three copies decide a suspected cell. A fresh one gets the fault and the full wait, a second
 * one gets the fault and the restarts that find the stuck service, and a third gets no fault and
 * must keep passing. A copy that has recovered is reused, so a failure there is repeated on a fresh
 * copy: first alone, and then after the earlier faults.
 *
 * <p>Flows judge in place of slow tests, but their passes count only once the tests have passed on
 * the same copy. If the tests fail, those faults are repeated in smaller batches. Flows alone never
 * call a stack broken.
 */
package dev.ordeal.recovery.table;
