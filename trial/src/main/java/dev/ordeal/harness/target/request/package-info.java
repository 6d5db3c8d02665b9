/**
 * Support for the connections of a client. They all share {@link
 * dev.ordeal.harness.target.request.SentRequests}, even though a simulation loads some of their
 * classes a second time.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.target.request;
