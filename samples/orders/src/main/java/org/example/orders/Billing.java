package org.example.orders;

import java.util.UUID;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/** Charges each order that Kafka delivers. With {@code shop.idempotent=true} it has the fix. */
@Component
class Billing {
  private final Charges charges;
  private final boolean idempotent;

  Billing(Charges charges, @Value("${shop.idempotent:false}") boolean idempotent) {
    this.charges = charges;
    this.idempotent = idempotent;
  }

  @KafkaListener(topics = "orders")
  void charge(String order) {
    charges.save(new Charge(idempotent ? order : UUID.randomUUID().toString(), order));
  }
}
