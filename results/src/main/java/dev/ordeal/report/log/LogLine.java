package dev.ordeal.report.log;

/**
 * An entry of the merged log.
 *
 * @param nanos the time since the trial began; negative before that
 * @param node the node that wrote it, or that a client asked; empty for a fault
 * @param thread the thread that wrote it; may be empty
 * @param text one line, without the program's own time and level
 * @param more the further lines of the entry, such as a stack trace; may be empty
 */
public record LogLine(
    long nanos, String node, Level level, String thread, String text, String more) {
  /** The level that the program gave a line, or the kind of an entry that the trial adds. */
  public enum Level {
    DEBUG,
    INFO,
    WARN,
    ERROR,
    /** An operation of a client. */
    CLIENT,
    /** The beginning or end of a fault. */
    FAULT
  }

  /** Returns whether it is a warning or an error. */
  public boolean warns() {
    return level == Level.WARN || level == Level.ERROR;
  }

  /** Returns the same line under another name of its node. */
  public LogLine at(String name) {
    return new LogLine(nanos, name, level, thread, text, more);
  }
}
