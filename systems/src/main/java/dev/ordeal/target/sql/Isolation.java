package dev.ordeal.target.sql;

import java.sql.Connection;

/** The isolation levels of transactions. */
public enum Isolation {
  /** A transaction sees what others commit meanwhile, so it may overwrite it unseen. */
  READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED),
  /** What a transaction has read stays as it is; PostgreSQL calls snapshot isolation so. */
  REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ),
  /** As if one transaction ran after another. */
  SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE);

  private final int level;

  Isolation(int level) {
    this.level = level;
  }

  /** Returns the level as JDBC numbers it. */
  int level() {
    return level;
  }
}
