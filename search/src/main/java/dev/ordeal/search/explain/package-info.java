/**
 * Leads from a simulated failure towards its cause. Read first: {@link
 * dev.ordeal.search.explain.Explainer}, which runs a failing scenario with one change at a time.
 */
package dev.ordeal.search.explain;
