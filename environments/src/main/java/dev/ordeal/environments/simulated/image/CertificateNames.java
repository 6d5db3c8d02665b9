package dev.ordeal.environments.simulated.image;

import java.util.regex.Pattern;

/** Tells by its path whether a file may hold a certificate of the system under test. */
public final class CertificateNames {
  private static final Pattern NAME =
      Pattern.compile(
          "(?i).*(crt|cer|certs?|certificate|pem|\\.der|jks|keystore|truststore|p12|pfx|pkcs12)");

  /** Public authorities, which no simulation reaches, and the placeholder that Debian installs. */
  private static final Pattern OF_DISTRIBUTION =
      Pattern.compile("/ca-certificates/mozilla/|/ca-trust/extracted/|/ssl-cert-snakeoil\\.pem$");

  private CertificateNames() {}

  public static boolean fit(String path) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    return NAME.matcher(name).matches() && !OF_DISTRIBUTION.matcher(path).find();
  }
}
