package dev.ordeal.simulator.event;

import java.util.Optional;

/**
 * A thread of a simulated program is about to do something, or has just done it.
 *
 * @param host the name of the program's host
 * @param after whether it is done; what fails has no such event
 * @param kind what the thread does
 * @param subject what it concerns, as each kind says; files are named without their folders
 * @param peer the host at the other end of the connection that it writes to; else empty
 */
public record ProgramEvent(
    String host, boolean after, Kind kind, String subject, Optional<String> peer) {

  /** Creates an event that concerns no connection. */
  public ProgramEvent(String host, boolean after, Kind kind, String subject) {
    this(host, after, kind, subject, Optional.empty());
  }

  /** What a thread does. */
  public enum Kind {
    /** It forces a file or a folder to the disk. */
    FSYNC,
    /** It renames a file or a folder; the subject is the new name. */
    RENAME,
    /** It shortens a file, or opens it so that its content is gone. */
    TRUNCATE,
    /** It creates a file. */
    CREATE,
    /** It deletes a file or a folder. */
    DELETE,
    /** It connects to the host that the subject names. After it, the connection stands. */
    CONNECT,
    /** It writes to a connection; the subject is the name of the thread. */
    SEND,
    /** It has printed the line that is the subject. There is no event before that. */
    LOG
  }
}
