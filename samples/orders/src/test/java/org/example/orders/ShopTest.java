package org.example.orders;

import static dev.ordeal.harness.target.Server.program;
import static java.net.http.HttpRequest.BodyPublishers.noBody;
import static java.net.http.HttpResponse.BodyHandlers.discarding;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import dev.ordeal.target.h2.H2;
import dev.ordeal.target.kafka.Kafka;
import dev.ordeal.target.postgres.Postgres;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class ShopTest {
  @BeforeAll
  static void nameDatabase() {
    if (!Postgres.isInstalled()) {
      System.out.println("PostgreSQL is not installed, so the shop runs on H2.");
    }
  }

  @SimulationTest
  void each_order_is_charged_once(World world) {
    var kafka = world.start(Kafka.cluster(1));
    var db = world.start("db", Postgres.isInstalled() ? Postgres.server() : H2.server());
    var shop = world.start("shop", program(Shop.class, "--spring.datasource.url=" + db.url(),
        "--spring.kafka.bootstrap-servers=" + kafka.address(),
        "--shop.idempotent=" + System.getProperty("idempotent", "true")).port(8080));
    var sql = new JdbcTemplate(new DriverManagerDataSource(db.url()));

    world.faults(shop);
    var accepted = Stream.of("a", "b", "c", "d", "e", "f").filter(id -> order(shop, id)).toList();
    world.heal();

    assertThat(order(shop, "last")).isTrue(); // Redelivered orders are charged before this one.
    world.eventually(() -> assertThat(charges(sql)).contains("last"));
    assertThat(charges(sql)).containsAll(accepted).doesNotHaveDuplicates();
  }

  private static boolean order(Service shop, String id) {
    var post = HttpRequest.newBuilder(URI.create(shop.url() + "/orders/" + id)).POST(noBody());
    return HttpClient.newHttpClient().sendAsync(post.timeout(ofSeconds(10)).build(), discarding())
        .handle((answer, failure) -> failure == null && answer.statusCode() == 200).join();
  }

  private static List<String> charges(JdbcTemplate sql) {
    return sql.queryForList("select order_id from charges order by order_id", String.class);
  }
}
