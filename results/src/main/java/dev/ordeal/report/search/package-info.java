/** The stored result of a search. Read first: {@link dev.ordeal.report.search.SearchRecord}. */
package dev.ordeal.report.search;
