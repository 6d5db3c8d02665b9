package dev.ordeal.simulator.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastExceptionTests {
  @ParameterizedTest
  @CsvSource({
    "java.lang.NullPointerException, dev.ordeal.simulator.net.Endpoint.read, true",
    "java.lang.VerifyError: Bad type, org.example.Main.main, true",
    "java.io.IOException: not possible in the simulation: x, org.example.Main.main, true",
    "java.lang.NullPointerException, org.example.Main.main, false",
    "java.net.BindException: in use, dev.ordeal.simulator.net.HostNetwork.listen, false"
  })
  void the_root_cause_shows_whether_the_simulator_is_at_fault(
      String cause, String place, boolean isOfSimulator) {
    LastException last = new LastException();

    last.printed("java.lang.IllegalStateException: cannot start");
    last.printed("\tat org.example.Main.main(Main.java:1)");
    last.printed("Caused by: " + cause);
    last.printed("\tat " + place + "(File.java:1)");
    last.printed("\tat org.example.Main.main(Main.java:1)");

    assertThat(last.isOfSimulator()).isEqualTo(isOfSimulator);
  }
}
