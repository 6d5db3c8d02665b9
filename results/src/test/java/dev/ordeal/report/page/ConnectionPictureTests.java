package dev.ordeal.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.Connection;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionPictureTests {
  @Test
  void callers_come_first_and_each_direction_has_one_arrow_even_in_a_cycle() {
    ConnectionPicture picture =
        new ConnectionPicture(
            List.of(
                new Connection("web", "db1", 2),
                new Connection("web", "db1", 1),
                new Connection("web", "web", 80),
                new Connection("db1", "db2", 1),
                new Connection("db2", "db1", 1)));

    assertThat(picture.boxes())
        .map(ConnectionPicture.Box::service)
        .containsExactly("web", "db1", "db2");
    assertThat(picture.arrows())
        .map(ConnectionPicture.Arrow::words)
        .containsExactly("web → db1 :1 :2", "web → web :80", "db1 → db2 :1", "db2 → db1 :1");
  }
}
