/**
 * Support for the connections of a client. They all share {@link
 * dev.ordeal.targetapi.request.SentRequests}, even though a simulation loads some of their classes
 * a second time.
 */
package dev.ordeal.targetapi.request;
