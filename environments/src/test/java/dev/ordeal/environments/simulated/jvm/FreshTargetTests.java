package dev.ordeal.environments.simulated.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.targetapi.log.QuietLogging;
import dev.ordeal.targetapi.request.SingleRequest;
import org.junit.jupiter.api.Test;

/** The classes that {@link FreshTarget} names in text must follow when they are moved. */
class FreshTargetTests {
  @Test
  void http_clients_are_loaded_anew_so_that_they_read_the_virtual_clock() {
    assertThat(FreshTarget.OF_CLIENTS)
        .contains(JsonHttp.class.getName(), SingleRequest.class.getName());
  }

  @Test
  void the_configurator_of_logback_is_loaded_with_a_tests_own_logback() {
    assertThat(FreshTarget.EXTENSIONS).contains(QuietLogging.class.getName());
  }
}
