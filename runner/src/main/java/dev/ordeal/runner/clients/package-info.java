/**
 * Adapts a target's client to a workload ({@link dev.ordeal.harness.drive.client.WorkloadClients}),
 * and checks it before the trial ({@link dev.ordeal.harness.drive.client.ClientCheck}).
 */
package dev.ordeal.harness.drive.client;
