package dev.ordeal.harness.target;

/**
 * A target whose {@link #ready} also creates what its clients need, such as a table. It is
 * therefore asked even if a target file has its own test of readiness.
 */
public interface PreparingTarget extends Target {}
