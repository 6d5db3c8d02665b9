package dev.ordeal.junit.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class ConnectionErrorsTests {
  private static final class CacheConnectionException extends RuntimeException {}

  @Test
  void are_known_by_their_types_and_causes() {
    assertThat(
            List.<Throwable>of(
                new CacheConnectionException(),
                new UncheckedIOException(new SocketTimeoutException()),
                new ExecutionException(new EOFException()),
                new SQLException("", "57P01")))
        .allMatch(ConnectionErrors::include);
  }

  @Test
  void a_failed_check_or_another_error_is_none() {
    assertThat(
            List.<Throwable>of(
                new AssertionError("", new ConnectException()),
                new IOException("Connection refused"),
                new SQLException("", "23505"),
                new SQLException()))
        .noneMatch(ConnectionErrors::include);
  }
}
