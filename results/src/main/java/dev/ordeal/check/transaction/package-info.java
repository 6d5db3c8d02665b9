/**
 * Decides which isolation level the transactions of a history keep, with a proof either way. Read
 * first: {@link dev.ordeal.check.transaction.TransactionChecker}.
 *
 * <p>{@code Transactions} holds the history as columns. {@code ListReads} and {@code RegisterReads}
 * find whose write each read saw, and the reads that are wrong by themselves. {@code LevelCheck}
 * then decides a level: {@code VersionOrder} puts the versions of each key into order, {@code
 * Precedence} says which transactions must come before which, and the level holds if that has no
 * cycle. The independent verifier of both kinds of proof is {@code
 * dev.ordeal.check.proof.TransactionVerifier}.
 */
package dev.ordeal.check.transaction;
