package dev.ordeal.report.secret;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariableSecretsTests {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          STRIPE_SK,     sk_made_up_0123,                                  sk_made_up_0123
          SMTP_PASSWORD, sunflower,                                        sunflower
          WEBHOOK,       https://hooks.example.test/services/MadeUpHook01, MadeUpHook01
          DSN,           https://madeupkey01@errors.example.test/7,        madeupkey01
          FEED,          https://example.test/feed?key=MadeUpFeed01,       MadeUpFeed01
          """)
  void finds_a_secret_whatever_its_name(String name, String value, String secret) {
    assertThat(VariableSecrets.in(name, value)).containsExactly(secret);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          PORT,              8080
          NODE_ENV,          production
          MAIL_HOST,         mail.example.test:25
          POSTGRES_PASSWORD, postgres
          DATABASE_URL,      postgres://app:postgres@db:5432/shop
          """)
  void leaves_settings_and_hosts_readable(String name, String value) {
    assertThat(VariableSecrets.in(name, value)).isEmpty();
  }
}
