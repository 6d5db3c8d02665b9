package org.example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "charges")
class Charge {
  @Id private String id;
  private String orderId;

  protected Charge() {}

  Charge(String id, String orderId) {
    this.id = id;
    this.orderId = orderId;
  }
}
