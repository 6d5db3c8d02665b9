package dev.ordeal.targetapi.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import org.slf4j.Logger;

/**
 * Configures Logback if the program that runs a trial does not: nothing goes to the console, since
 * commands print their own output, and what the harness logs goes to {@code harness.log} of the
 * run. A program's own {@code logback.xml} takes precedence, and a project that only depends on the
 * harness keeps Logback's defaults.
 */
@ConfiguratorRank(QuietLogging.BEHIND_FILES_BEFORE_DEBUG_TO_CONSOLE)
public final class QuietLogging extends ContextAwareBase implements Configurator {
  static final int BEHIND_FILES_BEFORE_DEBUG_TO_CONSOLE = ConfiguratorRank.FALLBACK + 5;

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    if (isInAnotherProject()) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    context.getStatusManager().add(new NopStatusListener());
    context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
    context.getLogger("org.testcontainers").setLevel(Level.WARN);
    context.getLogger("com.github.dockerjava").setLevel(Level.WARN);
    context.getLogger("tc").setLevel(Level.WARN);
    // Its client warns of each lost connection with a stack trace, and faults cause many.
    context.getLogger("org.apache.zookeeper").setLevel(Level.ERROR);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /** The jar of the harness has its version in its name only in a repository. */
  private static boolean isInAnotherProject() {
    return !System.getProperty("sun.java.command", "").startsWith("dev.ordeal.")
        && String.valueOf(QuietLogging.class.getResource("/dev/ordeal/harness/cli/Ordeal.class"))
            .matches(".*/harness-\\d[^/]*\\.jar!.*");
  }
}
