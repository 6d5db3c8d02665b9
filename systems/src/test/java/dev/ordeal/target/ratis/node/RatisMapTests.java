package dev.ordeal.target.ratis.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Test;

/** What the library demands of a state machine. */
class RatisMapTests {
  @Test
  void it_is_paused_for_each_snapshot_that_another_node_sends() throws IOException {
    RatisMap map = new RatisMap();
    map.reinitialize();

    for (int snapshot = 0; snapshot < 2; snapshot++) {
      map.pause();
      assertThat(map.getLifeCycleState()).isEqualTo(LifeCycle.State.PAUSED);
      map.reinitialize();
      assertThat(map.getLifeCycleState()).isEqualTo(LifeCycle.State.RUNNING);
    }
  }
}
