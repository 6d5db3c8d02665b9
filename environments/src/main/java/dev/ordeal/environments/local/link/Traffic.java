package dev.ordeal.environments.local.link;

/**
 * The traffic in one direction since the links were created; sizes are bytes of payload.
 *
 * @param offered bytes read from the sender
 * @param delivered bytes written to the receiver's socket
 * @param held bytes that are waiting now
 * @param chunks the number of chunks read from the sender
 * @param corrupted how many of these had a byte changed
 */
public record Traffic(long offered, long delivered, long held, long chunks, long corrupted) {}
