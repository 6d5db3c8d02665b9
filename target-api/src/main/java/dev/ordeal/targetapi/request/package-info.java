/**
 * Support for the connections of a client. They all share {@link
 * dev.ordeal.harness.target.request.SentRequests}, even though a simulation loads some of their
 * classes a second time.
 */
package dev.ordeal.harness.target.request;
