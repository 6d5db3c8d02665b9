/**
 * Checks the proof of a verdict against the history, as an independent program. It uses the classes
 * for histories and nothing else of Ordeal, so a bug in a model or an engine cannot hide here. Read
 * first: {@link dev.ordeal.check.proof.ProofVerifier}.
 *
 * <p>A witness of linearizability is a JSON object with {@code format} ({@code ordeal-witness-1}),
 * {@code historySha256}, {@code verdict}, {@code model}, {@code failedCas} and {@code initial}. It
 * names operations by the index of their invocation. A valid witness has {@code keys}: for each
 * {@code key} the {@code order} of its operations, and their {@code points}, the events right after
 * which they took effect. It is a proof if
 *
 * <ul>
 *   <li>every {@code ok} operation occurs once, and no failed operation occurs except the
 *       mismatches that {@code failedCas: observe} demands;
 *   <li>the points never decrease, and each lies between the operation's invocation and its
 *       completion;
 *   <li>the object allows each operation in its state.
 * </ul>
 *
 * <p>An invalid witness has a {@code key} and a few operations, {@code known}. It is a proof if
 * these have no valid order even when the outcomes of all other operations, except failed ones,
 * count as unknown. The verifier tries the orders, and rejects a witness that has too many. {@code
 * minimal} and {@code words} are not verified.
 *
 * <p>A witness of transactions has {@code format} ({@code ordeal-transactions-1}), {@code
 * historySha256}, the {@code level} that was asked for, and the {@code verdict}. For each level in
 * {@code holds} it has an {@code order} of the transactions, which the verifier replays. Under
 * snapshot isolation, a transaction occurs twice in an order: where it reads, and where it commits.
 * {@code refuted} is the weakest violated level, with either a wrong read ({@code type}, {@code
 * key}, {@code value}, {@code transactions}) or {@code cycles}.
 *
 * <p>Each step of a cycle says that the transaction {@code from} must come before the transaction
 * {@code to}. No order can satisfy all steps, and each can be checked by itself. Its {@code kind}
 * gives the reason:
 *
 * <ul>
 *   <li>{@code wr}: {@code to} read what {@code from} wrote.
 *   <li>{@code rw}: {@code from} read the key, and did not see the write of {@code to}.
 *   <li>{@code ww}: the versions, or a read by the transaction {@code shown}, put their writes in
 *       this order.
 *   <li>{@code session}: the same client ran {@code from} before {@code to}, or before {@code
 *       shown}, which read what {@code to} wrote to the same key.
 *   <li>{@code realtime}: as for {@code session}, but in real time instead of one client's order.
 * </ul>
 *
 * <p>Where the history leaves the order of two writes open, a step may assume one ({@code
 * assumed}). The proof then has a cycle for every possible order.
 */
package dev.ordeal.check.proof;
