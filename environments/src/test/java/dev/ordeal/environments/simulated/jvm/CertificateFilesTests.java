package dev.ordeal.environments.simulated.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds one certificate in each of its forms. */
public class CertificateFilesTests {
  /** Valid from noon on 3 February 2026. */
  public static final String PEM =
      """
      -----BEGIN CERTIFICATE-----
      MIHxMIGkoAMCAQICCQCXPkCFOdZnVzAFBgMrZXAwDDEKMAgGA1UEAxMBYTAgFw0y
      NjAyMDMxMjAwMDBaGA8yMTI2MDExMDEyMDAwMFowDDEKMAgGA1UEAxMBYTAqMAUG
      AytlcAMhAF8cHFJTVqeED6vNU9Rx+i+P3dij9gPDWxi9FYg+UyTtoyEwHzAdBgNV
      HQ4EFgQUNCL325tcAl/ncW+RIyg3Q4ik48EwBQYDK2VwA0EA4G5hHBiqia1NaRfK
      fqAh3Z8sSublSCl6rTjeLSiZTQ4tL3dRYbJKxH+j/qZC11luQekzmRNCNaGjQD8N
      wjLQAg==
      -----END CERTIFICATE-----
      """;

  @TempDir Path folder;

  private Path file(String name) throws Exception {
    Files.createDirectories(folder.resolve(name).getParent());
    return folder.resolve(name);
  }

  private Optional<String> firstDay(String name) {
    return CertificateFiles.at(folder.resolve(name)).map(found -> found.firstDay().toString());
  }

  @Test
  void the_day_follows_from_the_certificate_or_else_from_its_encrypted_file() throws Exception {
    Certificate certificate =
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(PEM.getBytes(StandardCharsets.UTF_8)));
    Files.writeString(file("pem/deep/server.crt"), PEM);
    Files.write(file("secret"), certificate.getEncoded());
    Files.writeString(file("project/results/runs/copy.crt"), PEM);
    Files.writeString(file("project/damaged.crt"), "-----BEGIN CERTIFICATE-----\nA=A\n-----END");
    Files.writeString(file("project/cacert.pem"), PEM.repeat(100));
    Files.writeString(file("project/ca-certificates/mozilla/root.crt"), PEM);
    for (String type : new String[] {"jks", "pkcs12"}) {
      KeyStore store = KeyStore.getInstance(type);
      store.load(null, null);
      store.setCertificateEntry("ca", certificate);
      Path file = file(type + "/trust." + type);
      try (OutputStream out = Files.newOutputStream(file)) {
        store.store(out, "made-up".toCharArray());
      }
      Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2026-03-01T10:00:00Z")));
    }

    assertThat(firstDay("pem")).contains("2026-02-04");
    assertThat(firstDay("secret")).contains("2026-02-04");
    assertThat(firstDay("jks")).contains("2026-02-04");
    assertThat(firstDay("pkcs12")).contains("2026-03-02");
    assertThat(firstDay("project")).isEmpty();
  }

  @Test
  void shrinking_keeps_the_date() {
    ProgramWorld dated = ProgramWorld.DEFAULT.with(Map.of("date", "2026-02-04"));

    assertThat(dated.with(Map.of("asserts", true)).quieter()).containsExactly(dated);
  }
}
