/**
 * Nodes in any language that speak the protocol of Maelstrom over standard input and output. Start
 * with {@link dev.ordeal.harness.target.stdio.StdioTarget}; {@code Protocol} has the requests and
 * replies of each workload.
 */
package dev.ordeal.harness.target.stdio;
