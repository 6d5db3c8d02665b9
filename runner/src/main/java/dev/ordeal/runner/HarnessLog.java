package dev.ordeal.runner;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Writes Ordeal's log messages to {@code harness.log} of the run until it is closed. If the program
 * does not log with Logback, the file only says where the messages are.
 */
final class HarnessLog implements AutoCloseable {
  private final Runnable end;

  /** Starts to write. If Logback cannot open the file, the trial continues without it. */
  HarnessLog(RunDirectory run) throws IOException {
    if (Log.usesLogback()) {
      end = Logback.appending(run.harnessLog());
      return;
    }
    run.write(
        run.harnessLog(),
        Log.backEnd()
                .map(name ->
                    "Ordeal's messages are in the log of the program that ran the trial ("
                        + name
                        + ")")
                .orElse(
                    "Ordeal's messages were not kept: add the dependency ch.qos.logback:logback-classic")
            + "\n");
    end = () -> {};
  }

  /** A class of its own, which is loaded only if Logback is there. */
  private static final class Logback {
    static Runnable appending(Path file) {
      LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
      PatternLayoutEncoder encoder =
          new PatternLayoutEncoder() {
            @Override
            public byte[] encode(ILoggingEvent event) {
              return Secrets.masked(getLayout().doLayout(event)).getBytes(StandardCharsets.UTF_8);
            }
          };
      encoder.setContext(context);
      encoder.setPattern("%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level %logger{0} - %msg%n");
      encoder.start();
      FileAppender<ILoggingEvent> appender = new FileAppender<>();
      appender.setContext(context);
      appender.setFile(file.toString());
      appender.setEncoder(encoder);
      appender.start();
      Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
      root.addAppender(appender);
      return () -> {
        root.detachAppender(appender);
        appender.stop();
      };
    }
  }

  /** Writes the first line: the command that runs the trial again. */
  void begin(String command) {
    Log.of(HarnessLog.class).info("{}", command);
  }

  @Override
  public void close() {
    end.run();
  }
}
