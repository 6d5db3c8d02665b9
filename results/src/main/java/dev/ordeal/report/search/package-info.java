/**
 * The stored result of a search. Read first: {@link dev.ordeal.report.search.SearchRecord}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.report.search;
