package dev.ordeal.target.jgroups.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class KeyValueMachineTests {
  private final KeyValueMachine machine = new KeyValueMachine();

  private String apply(String command) {
    byte[] bytes = command.getBytes(UTF_8);
    return new String(machine.apply(bytes, 0, bytes.length, true), UTF_8);
  }

  @Test
  void a_cas_replaces_only_the_expected_value() {
    assertThat(apply("cas k null 1")).isEqualTo("ok 1");
    assertThat(apply("cas k 2 3")).isEqualTo("no 1");
    assertThat(apply("read k")).isEqualTo("ok 1");
  }

  @Test
  void a_snapshot_replaces_what_was_there() throws IOException {
    apply("write k 7");
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    machine.writeContentTo(new DataOutputStream(snapshot));
    apply("write k 8");
    apply("write other 9");

    machine.readContentFrom(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));

    assertThat(apply("read k")).isEqualTo("ok 7");
    assertThat(apply("read other")).isEqualTo("ok null");
  }
}
