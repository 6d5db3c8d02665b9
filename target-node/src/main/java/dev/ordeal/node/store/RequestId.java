package dev.ordeal.node.store;

import java.util.Objects;

/**
 * Identifies a request, so that its retries take effect only once.
 *
 * @param client the client's name, unique among all clients of the cluster
 * @param number increases with each new request of the client; a retry repeats it
 */
public record RequestId(String client, long number) {

  /** The name of a session is this and its number; no other name may have that form. */
  public static final String SESSION_PREFIX = "#";

  /** The highest number of a session, which always fits a long. */
  public static final long SESSION_MAX = 999_999_999_999_999_999L;

  private static final int SESSION_LENGTH_MAX = 19;

  public RequestId {
    Objects.requireNonNull(client, "client");
    if (number < 0) {
      throw new IllegalArgumentException(
          "request number of client " + client + " must not be negative, found " + number);
    }
  }

  /** Identifies a request of a session. */
  public static RequestId ofSession(long session, long number) {
    return new RequestId(SESSION_PREFIX + session, number);
  }

  /** The number of the session; 0 if the client has a name of its own. */
  long session() {
    if (!client.startsWith(SESSION_PREFIX) || client.length() > SESSION_LENGTH_MAX) {
      return 0;
    }
    long session = 0;
    for (int i = SESSION_PREFIX.length(); i < client.length(); i++) {
      int digit = client.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return 0;
      }
      session = 10 * session + digit;
    }
    return session;
  }

  /** Same result as the generated method, but faster: every command is looked up by its id. */
  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof RequestId id && number == id.number && client.equals(id.client));
  }

  @Override
  public int hashCode() {
    return 31 * client.hashCode() + Long.hashCode(number);
  }
}
