package org.example.orders;

import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Takes orders over HTTP, and accepts one when Kafka has it. {@link Billing} charges it later. */
@SpringBootApplication
@RestController
public class Shop {
  private final KafkaTemplate<String, String> kafka;

  Shop(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @PostMapping("/orders/{id}")
  void order(@PathVariable String id) throws Exception {
    kafka.send("orders", id).get(5, TimeUnit.SECONDS);
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }
}
