package dev.ordeal.environments;

import dev.ordeal.report.search.CallFault;
import java.util.Optional;

/**
 * Sees the TCP calls that the services of a stack receive, and can break them. A call is what a
 * client sends on a new connection, after a reply, or after a pause. Its bytes are as secret as a
 * password.
 */
public interface CallTaps {
  /** What becomes of a call, by its word for {@code calls.pl}. */
  record Action(String word) {
    public static final Action PASS = new Action("pass");

    /** It passes, and its observer gets the beginning of its bytes and of its reply. */
    public static final Action RECORD = new Action("record");

    /** Breaks it. A lasting fault goes on until the call is {@link Handle#end ended}. */
    public static Action of(CallFault fault) {
      return new Action(fault.word());
    }
  }

  /** A call that is under way. */
  interface Handle {
    String service();

    int port();

    /** Returns whether the taps have seen no earlier call on its connection. */
    boolean isFirst();

    /** Resets a recorded call for its client only, so that its service keeps working on it. */
    void detachClient();

    /** Releases a held reply, or ends a call that was detached. */
    void end();
  }

  /** Follows one call. It is called in other threads. */
  interface Observer {
    /**
     * Hears a part of a recorded call, or without bytes that more is sent while a reply is held.
     */
    default void sent(byte[] bytes) {}

    /** Hears a part of a recorded reply. Of any other, it hears without bytes that it has begun. */
    default void answered(byte[] bytes) {}

    /**
     * Hears that one end has closed the connection of a call that is recorded, held, or answered
     * with an error.
     */
    default void closed(boolean byCaller) {}

    /** Returns whether it must still hear that after the taps have got another listener. */
    default boolean awaitsClose() {
      return false;
    }
  }

  /** What to do with a call, and who follows it. */
  record Decision(Action action, Observer observer) {
    public static final Decision PASS = new Decision(Action.PASS, new Observer() {});
  }

  /** Decides about each call while it waits. It is called in other threads. */
  interface Listener {
    /**
     * Hears the first bytes of a call.
     *
     * @param caller empty if the call is a request of the tests
     */
    Decision heard(Handle call, Optional<String> caller, byte[] beginning);

    /**
     * Hears that a reply begins whose call has waited while a later call has come, as a worker's
     * call waits for a job.
     */
    default Decision heardAtReply(Handle call, String caller, byte[] beginning) {
      return Decision.PASS;
    }

    /**
     * Hears that a server sends data that no call is waiting for.
     *
     * @param beginning the first bytes of the last call on its connection; empty if the taps saw
     *     none
     */
    default Decision heardPush(Handle call, String caller, byte[] beginning) {
      return Decision.PASS;
    }
  }

  /**
   * Taps the containers that have started since the last time.
   *
   * @throws EnvironmentException if the engine or its kernel does not allow it
   */
  void attach() throws EnvironmentException;

  /** Removes the taps, so that no packet waits for them until they are attached again. */
  void detach();

  /** Has a listener decide from now on, and forgets the observers of earlier calls. */
  void listen(Listener listener);

  /**
   * Sets whether the listener hears the calls between services. It always hears the requests of the
   * tests. This waits until the taps have reported everything that has happened so far.
   */
  void hearCalls(boolean hears);

  /** Says which calls between the services the taps cannot see, if there may be any. */
  default Optional<String> blindSpot() {
    return Optional.empty();
  }
}
