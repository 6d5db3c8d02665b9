/**
 * Environments run a target's nodes and inject faults into them. Start with {@link
 * dev.ordeal.environments.Environment} and {@link dev.ordeal.environments.Deployment}. Each
 * environment has a package of its own, and none depends on a particular target.
 */
package dev.ordeal.environments;
