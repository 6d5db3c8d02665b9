/**
 * What the connections of a client share, though a simulation loads some of them again: {@link
 * dev.ordeal.harness.target.request.SentRequests}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.target.request;
