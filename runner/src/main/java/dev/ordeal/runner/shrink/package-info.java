/** Delta debugging, which shrinks scenarios and the faults of simulation tests. */
package dev.ordeal.runner.shrink;
