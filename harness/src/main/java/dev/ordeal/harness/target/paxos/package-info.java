/**
 * The target {@code paxos}: the Multi-Paxos key-value store of the module target-node. Read {@link
 * dev.ordeal.harness.target.paxos.PaxosTarget} first. The harness uses it like any other system,
 * through its command line, configuration file and HTTP interface. Only the package {@code sim}
 * calls its code.
 */
package dev.ordeal.harness.target.paxos;
