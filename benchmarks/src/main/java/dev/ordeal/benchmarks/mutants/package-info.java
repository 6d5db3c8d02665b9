/**
 * Measures how many classic mistakes of consensus the search finds. Start with {@code Library},
 * which lists the mutants, and {@code MutantSearch}, which decides whether one was found.
 */
package dev.ordeal.benchmarks.mutants;
