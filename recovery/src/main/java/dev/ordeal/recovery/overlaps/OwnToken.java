package dev.ordeal.recovery.overlaps;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Whether a request has a token that no other has, and which so may be valid only once. */
public enum OwnToken {
  NONE,
  /** Many frameworks write the same reusable token anew into each form. */
  OF_A_FORM,
  OTHER;

  private static final Pattern FIELD =
      Pattern.compile(
          "(?i)([\\w-]{0,20}(?:[cx]srf|nonce|token|signature|otp)[\\w-]*+)\"?\\s*+[:=]\\s*+\"?([\\w%+/=.-]{6,}+)");
  private static final Pattern FORM_FIELD =
      Pattern.compile("(?i).*(?:[cx]srf|authenticity|verification).*");
  private static final Set<Integer> REFUSED_FORM = Set.of(400, 401, 403, 419);

  /** Looks at a request beside the {@link #text}s of all requests of its run. */
  static OwnToken of(TestRequest request, List<String> all) {
    return FIELD
        .matcher(text(request))
        .results()
        .filter(field -> all.stream().filter(each -> each.contains(field.group(2))).count() == 1)
        .map(field -> FORM_FIELD.matcher(field.group(1)).matches() ? OF_A_FORM : OTHER)
        .max(Comparator.naturalOrder())
        .orElse(NONE);
  }

  static String text(TestRequest request) {
    return request.first().head() + request.first().body();
  }

  /**
   * Returns whether the token may be why the second of two equal requests was refused like this.
   */
  public boolean explains(Reading refusal) {
    return this == OTHER
        || (this == OF_A_FORM && refusal.status().stream().anyMatch(REFUSED_FORM::contains));
  }
}
