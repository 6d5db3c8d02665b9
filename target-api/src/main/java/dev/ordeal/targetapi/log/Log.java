package dev.ordeal.targetapi.log;

import ch.qos.logback.classic.LoggerContext;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs through SLF4J if the program has it, and otherwise not at all. A dependency on SLF4J could
 * replace a project's version 1 by version 2, which silences its logging.
 *
 * <p>Messages are written as for SLF4J: with {@code {}} for arguments, and an exception last.
 */
public final class Log {
  private static final boolean HAS_SLF4J = has("org/slf4j/LoggerFactory.class");

  /** Null without SLF4J. */
  private final Logger logger;

  private Log(Class<?> writer) {
    logger = HAS_SLF4J ? LoggerFactory.getLogger(writer) : null;
  }

  /** Returns the log that has the name of a class. */
  public static Log of(Class<?> writer) {
    return new Log(writer);
  }

  /** Returns the class of SLF4J's back end; empty without SLF4J. */
  public static Optional<String> backEnd() {
    return HAS_SLF4J
        ? Optional.of(LoggerFactory.getILoggerFactory().getClass().getName())
        : Optional.empty();
  }

  /** Returns whether messages go to Logback. Only then may its classes be used. */
  public static boolean usesLogback() {
    return HAS_SLF4J
        && has("ch/qos/logback/classic/LoggerContext.class")
        && LoggerFactory.getILoggerFactory() instanceof LoggerContext;
  }

  private static boolean has(String file) {
    return Log.class.getClassLoader().getResource(file) != null;
  }

  /** Logs at the level TRACE. */
  public void trace(String message, Object... arguments) {
    if (logger != null) {
      logger.trace(message, arguments);
    }
  }

  /** Logs at the level DEBUG. */
  public void debug(String message, Object... arguments) {
    if (logger != null) {
      logger.debug(message, arguments);
    }
  }

  /** Logs at the level INFO. */
  public void info(String message, Object... arguments) {
    if (logger != null) {
      logger.info(message, arguments);
    }
  }

  /** Logs at the level WARN. */
  public void warn(String message, Object... arguments) {
    if (logger != null) {
      logger.warn(message, arguments);
    }
  }

  /** Logs at the level ERROR. */
  public void error(String message, Object... arguments) {
    if (logger != null) {
      logger.error(message, arguments);
    }
  }
}
