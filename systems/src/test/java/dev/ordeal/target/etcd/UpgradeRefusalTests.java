package dev.ordeal.target.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.VersionStep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeRefusalTests {
  @ParameterizedTest
  @CsvSource({"3.5.26, 3.6.0", "3.5.30, 3.6.7", "3.6.0, 3.6.7", "3.4.23, 3.5.9", "3.5.9, 3.5.25"})
  void supported_upgrades_are_accepted(String from, String to) {
    assertThat(EtcdTarget.refusalOf(new VersionStep(from, to))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "3.5.25, 3.6.7, upgrade to 3.5.26 or a later 3.5 first",
    "3.5.9, 3.6.0, upgrade to 3.5.26 or a later 3.5 first",
    "3.4.23, 3.6.7, upgrade to 3.5 first"
  })
  void others_name_the_version_in_between(String from, String to, String advice) {
    assertThat(EtcdTarget.refusalOf(new VersionStep(from, to)).orElseThrow()).endsWith(advice);
  }
}
