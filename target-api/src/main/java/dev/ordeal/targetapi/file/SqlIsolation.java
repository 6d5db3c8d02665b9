package dev.ordeal.targetapi.file;

import dev.ordeal.check.transaction.IsolationLevel;
import dev.ordeal.targetapi.yaml.Value;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;

/**
 * How the transactions of a target file are isolated.
 *
 * @param jdbc the level that clients ask for, as JDBC numbers it
 * @param promised the level that is checked
 */
record SqlIsolation(int jdbc, IsolationLevel promised) {
  static SqlIsolation read(Value isolation, Optional<Value> level) {
    int jdbc =
        switch (isolation.oneOf(List.of("read-committed", "repeatable-read", "serializable"))) {
          case "read-committed" -> Connection.TRANSACTION_READ_COMMITTED;
          case "repeatable-read" -> Connection.TRANSACTION_REPEATABLE_READ;
          default -> Connection.TRANSACTION_SERIALIZABLE;
        };
    // Databases disagree on what repeatable read adds: MySQL's loses updates, PostgreSQL's does
    // not.
    IsolationLevel usual =
        jdbc == Connection.TRANSACTION_SERIALIZABLE
            ? IsolationLevel.SERIALIZABLE
            : IsolationLevel.READ_COMMITTED;
    return new SqlIsolation(
        jdbc,
        level.map(word -> IsolationLevel.named(word.oneOf(IsolationLevel.words()))).orElse(usual));
  }
}
