/**
 * Traces of real nodes, and the check of the invariants against them after a cluster has ended.
 * Read {@link dev.ordeal.node.trace.TraceWriter} (what a node writes, and when) and {@link
 * dev.ordeal.node.trace.TraceCheck} (which invariants the traces can show to be broken) first.
 *
 * <p>A node traces an event before anything depends on it. So if a node is killed, its trace lacks
 * only events that no other node or client can have seen.
 *
 * <p>Each line is a JSON object. Ballots are written {@code round.node}.
 *
 * <pre>
 * {"process":2,"newDisk":false,"members":5,"replicas":3,"skipped":0,"known":0,"hash":"0","recovered":[…]}
 *     a process recovered these records. Of the "known" ones before them only a hash is written,
 *     and the "skipped" ones before those are no longer on disk
 * {"persist":7,"records":[…]}   a step persists these records as ticket 7
 * {"durable":7}                 every ticket up to 7 is durable
 * {"group":0,"promised":"3.n1","chosen":5,"applied":5,"state":"…","leads":true,"leader":"3.n1"}
 *     a step changed one of these; "state" is a hash of the applied commands
 * {"send":"ACCEPTED","group":0,"ballot":"3.n1","upTo":6,"after":7}
 *     a prepare, promise, nack or acknowledgement leaves, after waiting for ticket 7
 * {"failed":"…"}                the core threw this exception
 * </pre>
 *
 * <p>A record has its {@code group} and one of {@code accepted}, {@code learned}, {@code promised}
 * and {@code chosen}. A {@code snapshot} with its number of {@code parts} is followed by a record
 * with {@code slot} and {@code part} for each, without the data. Group -1 has what the node knows
 * about each {@code disk}, and {@code eventual} for keys without consensus. An entry has {@code
 * op}, {@code change}, {@code key}, {@code value}, {@code expected}, {@code client} and {@code
 * request}; or {@code members}, {@code steps} or {@code versions}; a no-op has none of them.
 *
 * <p>An incomplete last line is skipped, and a node that cannot write its trace deletes it. A later
 * format has a {@code version} in its {@code process} lines: the check refuses it, and a node does
 * not start on it.
 */
package dev.ordeal.node.trace;
