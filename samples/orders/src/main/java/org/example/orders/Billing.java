package org.example.orders;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/** Charges each order that Kafka delivers. With {@code shop.idempotent=true} it has the fix. */
@Component
class Billing {
  private final JdbcTemplate db;
  private final boolean idempotent;

  Billing(JdbcTemplate db, @Value("${shop.idempotent:false}") boolean idempotent) {
    this.db = db;
    this.idempotent = idempotent;
    if (idempotent) {
      db.execute("create unique index if not exists once on charges (order_id)");
    }
  }

  @KafkaListener(topics = "orders")
  void charge(String order) {
    db.update(
        idempotent
            ? "merge into charges (order_id) key (order_id) values (?)"
            : "insert into charges (order_id) values (?)",
        order);
  }
}
