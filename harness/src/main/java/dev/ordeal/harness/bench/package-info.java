/**
 * Benchmarks: {@link dev.ordeal.harness.bench.BenchmarkProcess} runs JMH, {@link
 * dev.ordeal.harness.bench.BenchmarkStore} stores its results as {@link
 * dev.ordeal.harness.bench.BenchmarkRun}s, and {@link dev.ordeal.harness.bench.Trend} compares
 * them. The benchmark of the search runs a {@code MeasuredSearch} for each {@link
 * dev.ordeal.harness.bench.SearchRow}.
 */
package dev.ordeal.harness.bench;
