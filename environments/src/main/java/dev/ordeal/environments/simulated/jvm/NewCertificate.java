package dev.ordeal.environments.simulated.jvm;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A certificate that is valid in reality, but not yet on the usual date of the simulation.
 *
 * @param place names its file or variable
 */
record NewCertificate(String place, Instant begins) {
  /** A file with more is a bundle of public authorities. */
  private static final int MOST_IN_FILE = 50;

  private static final Pattern PEM =
      Pattern.compile("CERTIFICATE-----([A-Za-z0-9+/=\\s]++)-----END");

  /** X.509's validity in DER. A search for it also reads Java's key stores without a password. */
  private static final Pattern VALIDITY =
      Pattern.compile("\\x30[\\x1e\\x20]\\x17\\x0d(\\d{12})Z(?:\\x17\\x0d|\\x18\\x0f)");

  private static final Pattern PKCS12 =
      Pattern.compile("(?s)\\x30(\\x80|\\x82..|\\x83...)\\x02\\x01\\x03\\x30");

  /**
   * Returns the newest in some bytes, which are given as Latin-1.
   *
   * @param changed the time of their file, which counts if the certificates are encrypted
   */
  static Optional<NewCertificate> in(String place, String bytes, Optional<Instant> changed) {
    List<Instant> starts =
        Stream.concat(
                Stream.of(bytes),
                PEM.matcher(bytes).results().flatMap(block -> decoded(block.group(1))))
            .flatMap(der -> VALIDITY.matcher(der).results())
            .flatMap(validity -> time(validity.group(1)))
            .toList();
    if (starts.size() > MOST_IN_FILE) {
      return Optional.empty();
    }
    return newest(
        (starts.isEmpty() && PKCS12.matcher(bytes).lookingAt() ? changed.stream() : starts.stream())
            .filter(start -> !start.isAfter(Instant.now()))
            .map(start -> new NewCertificate(place, start))
            .filter(each -> each.firstDay().isAfter(ProgramWorld.DEFAULT.date())));
  }

  private static Stream<String> decoded(String text) {
    try {
      return Stream.of(
          new String(Base64.getMimeDecoder().decode(text), StandardCharsets.ISO_8859_1));
    } catch (IllegalArgumentException noCertificate) {
      return Stream.empty();
    }
  }

  private static Stream<Instant> time(String digits) {
    String century = digits.charAt(0) < '5' ? "20" : "19";
    try {
      return Stream.of(
          Instant.parse(century + digits.replaceAll("(..)".repeat(6), "$1-$2-$3T$4:$5:$6Z")));
    } catch (DateTimeException noCertificate) {
      return Stream.empty();
    }
  }

  static Optional<NewCertificate> newest(Stream<NewCertificate> all) {
    return all.max(
        Comparator.comparing(NewCertificate::begins).thenComparing(NewCertificate::place));
  }

  /** Returns the first day at whose beginning it is valid. */
  LocalDate firstDay() {
    return LocalDate.ofInstant(begins.minusNanos(1), ZoneOffset.UTC).plusDays(1);
  }

  /** Says what it means for clocks that start on a day; empty if that is a later one. */
  Optional<String> note(LocalDate start, String option) {
    if (start.equals(firstDay())) {
      return Optional.of(
          "the clocks started on %s, the day after the certificate in %s became valid"
              .formatted(start, place));
    }
    return start.isAfter(firstDay())
        ? Optional.empty()
        : Optional.of(
            "the clocks started on %s, when the certificate in %s may not be valid yet; if TLS fails, give %s=%s"
                .formatted(start, place, option, firstDay()));
  }
}
