/**
 * Adapts a target's client to a workload ({@link dev.ordeal.harness.drive.client.WorkloadClients}),
 * and checks it before the trial ({@link dev.ordeal.harness.drive.client.ClientCheck}).
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.drive.client;
