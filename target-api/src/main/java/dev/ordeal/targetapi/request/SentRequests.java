package dev.ordeal.targetapi.request;

import java.util.concurrent.Callable;

/** Remembers whether anything was sent, after which "not sent" is no longer true of the whole. */
public final class SentRequests {
  private static final ThreadLocal<SentRequests> OF_OPERATION = new ThreadLocal<>();

  private volatile boolean any;

  /** Executes an operation, whose requests in this thread count together, over any connection. */
  public static <T> T during(Callable<T> operation) throws Exception {
    OF_OPERATION.set(new SentRequests());
    try {
      return operation.call();
    } finally {
      OF_OPERATION.remove();
    }
  }

  /** Notes a request that may have been sent. */
  public void add() {
    any = true;
    addToOperation();
  }

  /** Notes it only for this thread's operation, if there is one. */
  public static void addToOperation() {
    SentRequests operation = OF_OPERATION.get();
    if (operation != null) {
      operation.any = true;
    }
  }

  /** Returns whether this thread's operation has sent any; without one, whether these are any. */
  public boolean any() {
    SentRequests operation = OF_OPERATION.get();
    return operation == null ? any : operation.any;
  }
}
