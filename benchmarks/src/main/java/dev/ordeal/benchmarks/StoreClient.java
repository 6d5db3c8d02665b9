package dev.ordeal.benchmarks;

import java.io.Closeable;
import java.io.IOException;

/**
 * A client with one connection to one node, which it keeps for one request after another.
 *
 * <p>Clients and nodes share the processors. So the clients speak their protocols themselves: with
 * the usual libraries they would take as much processor time as the nodes.
 */
interface StoreClient extends Closeable {
  /** Writes a value; key and value are ASCII that needs no escapes. */
  byte[] write(String key, String value) throws IOException;

  /** Reads a key that has a value; such reads are linearizable. */
  byte[] read(String key) throws IOException;
}
