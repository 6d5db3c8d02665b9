/**
 * Adapts a target's client to a workload ({@link dev.ordeal.runner.clients.WorkloadClients}), and
 * checks it before the trial ({@link dev.ordeal.runner.clients.ClientCheck}).
 */
package dev.ordeal.runner.clients;
