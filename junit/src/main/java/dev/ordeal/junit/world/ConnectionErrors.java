package dev.ordeal.junit.world;

import dev.ordeal.simulator.net.HostNetwork;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises what a client throws when its server is away. */
final class ConnectionErrors {
  private static final List<Class<? extends Exception>> OF_JDK =
      List.of(
          SocketException.class,
          EOFException.class,
          ClosedChannelException.class,
          UnknownHostException.class,
          SQLRecoverableException.class);

  /** Client libraries share no type for these errors, and often give no cause. */
  private static final Pattern OF_CLIENTS =
      Pattern.compile(
          "\\w*(Connect(ion)?(Closed|Failure|Loss|Lost|Reset)?|Disconnect(ed)?|Time[oO]ut|Network|NoHttpResponse|PrematureClose|Socket)Exception");

  /** The class 08 of SQL, and PostgreSQL's states while it shuts down or starts. */
  private static final Pattern SQL_STATES = Pattern.compile("08...|57P0[123]");

  private ConnectionErrors() {}

  static boolean include(Throwable thrown) {
    return TestFailure.withCauses(thrown).noneMatch(ConnectionErrors::isFailedCheck)
        && TestFailure.withCauses(thrown).anyMatch(ConnectionErrors::isOne);
  }

  /** Awaitility's time-out says that a value stayed wrong. */
  private static boolean isFailedCheck(Throwable thrown) {
    return thrown instanceof AssertionError
        || thrown.getClass().getName().startsWith("org.awaitility.");
  }

  private static boolean isOne(Throwable thrown) {
    return OF_JDK.stream().anyMatch(type -> type.isInstance(thrown))
        || (thrown instanceof SQLException sql
            && SQL_STATES.matcher(String.valueOf(sql.getSQLState())).matches())
        || (thrown instanceof IOException && isFromSocket(thrown))
        || Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
            .anyMatch(type -> OF_CLIENTS.matcher(type.getSimpleName()).matches());
  }

  /** A channel reports a broken pipe with a plain {@link IOException}. */
  private static boolean isFromSocket(Throwable thrown) {
    return Stream.of(thrown.getStackTrace())
        .limit(1)
        .anyMatch(
            frame -> frame.getClassName().startsWith(HostNetwork.class.getPackageName() + "."));
  }
}
