package dev.ordeal.target.nats;

/** How a client deletes the message of a key. */
enum Deletion {
  /** By its number. */
  MESSAGE,
  /** By its number, and the server overwrites it on disk. */
  ERASE,
  /** By a purge of its subject. */
  PURGE
}
