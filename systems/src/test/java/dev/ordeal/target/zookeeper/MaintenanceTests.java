package dev.ordeal.target.zookeeper;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class MaintenanceTests {
  @Test
  void a_snapshot_that_is_cut_short_or_changed_is_no_success() throws IOException {
    byte[] snapshot = HexFormat.of().parseHex("07" + "0000000000080008" + "000000012f");
    byte[] changed = snapshot.clone();
    changed[0]++;

    Maintenance.requireWhole(snapshot);
    for (byte[] broken : List.of(changed, Arrays.copyOf(snapshot, 13), new byte[0])) {
      assertThatThrownBy(() -> Maintenance.requireWhole(broken)).hasMessageContaining("checksum");
    }
  }
}
