/**
 * Nodes in any language that speak the protocol of Maelstrom over standard input and output. Start
 * with {@link dev.ordeal.targetapi.stdio.StdioTarget}; {@code Protocol} has the requests and
 * replies of each workload.
 */
package dev.ordeal.targetapi.stdio;
