/**
 * Checks the proof of a verdict against the history, as an independent program. It uses the classes
 * for histories and nothing else of Ordeal, so a bug in a model or an engine cannot hide here. Read
 * first: {@link dev.ordeal.check.proof.ProofVerifier}.
 */
package dev.ordeal.check.proof;
