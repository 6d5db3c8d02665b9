/**
 * Nodes in any language that speak the protocol of Maelstrom over standard input and output. Start
 * with {@link dev.ordeal.harness.target.stdio.StdioTarget}; {@code Protocol} has the requests and
 * replies of each workload.
 *
 * <p>This package is API.
 */
package dev.ordeal.harness.target.stdio;
