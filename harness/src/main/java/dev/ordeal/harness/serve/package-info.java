/**
 * Serves the run store to a browser on this machine: lists, comparisons, trends and files. Read
 * first: {@link dev.ordeal.harness.serve.RunStoreServer}, then {@code Routes}. The server only
 * reads. Files may be damaged, and requests may come from a foreign web page: {@code HostCheck},
 * {@code UrlPath} and {@code StoredFile} reject everything unsafe.
 */
package dev.ordeal.harness.serve;
