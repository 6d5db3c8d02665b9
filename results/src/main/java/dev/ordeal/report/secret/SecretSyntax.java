package dev.ordeal.report.secret;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds secrets by the names and the punctuation around them. */
final class SecretSyntax {
  /** Every name of a secret has one of these, and most texts have none. */
  private static final List<String> HINTS =
      List.of(
          "pass",
          "pw",
          "secret",
          "token",
          "auth",
          "credential",
          "cookie",
          "api",
          "access",
          "private",
          "signing",
          "encryption",
          "account",
          "master",
          "license",
          "sig=",
          "signature");

  private static final Pattern SURE_NAME =
      Pattern.compile(
          "(?i)(password|passwd|passphrase|pwd|secret|credentials?|authorization|cookie|masterauth|(require|store|key)pass"
              + "|(api|access|private|secret|signing|encryption|account|master|license)[-_.]?key)$");

  /** These also name harmless things: a fencing token, a second pass, a way to log in. */
  private static final Pattern LIKELY_NAME =
      Pattern.compile(
          "(?i)((?<!initial.cluster.)token|(?<!by|com)pass|auth|(?<![a-z])(pw|sig)|amz-signature)$");

  /** Such as {@code password.db} and {@code STRIPE_KEY}; logs have too many harmless ones. */
  private static final Pattern SETTING_NAME =
      Pattern.compile("(?i)password|passwd|secret|token|credential|[a-z][-_.]?key$");

  private static final Pattern HARMLESS_NAME =
      Pattern.compile(
          "^(OLD)?PWD$|^action:|(?i:(file|path|dir|ur[il]|endpoint|name|type|class|mode|method|provider|encryption|ttl|timeout"
              + "|initial.cluster.token|(partition|routing|primary|shard|sort|public|per)[-_.]?key)$)");

  private static final Pattern NO_VALUE =
      Pattern.compile("(?i)|true|false|null|none|yes|no|on|off|\\$\\{\\w+}|\\*+");
  private static final Pattern NUMBER = Pattern.compile("[-\\d.]++");
  private static final Pattern WORD = Pattern.compile("[A-Za-z][a-z]{0,8}");
  private static final Pattern NAME = Pattern.compile("[\\w.-]++");
  private static final Pattern HEADER = Pattern.compile("(?i)(authorization|cookie)$");
  private static final Pattern ASSIGNMENT =
      Pattern.compile("\\\\*+[\"']?[ \\t]*+(=>?|:)[ \\t]*+| (?=[\"'])");
  private static final Pattern AFTER_FLAG = Pattern.compile("\\\\*+[\"']?[, \\t]++(?![\"']?-)");
  private static final Pattern BEFORE_LAST_WORD = Pattern.compile("(?m)[ \\t]++(?=\\S++[ \\t]*+$)");
  private static final Pattern ELEMENT = Pattern.compile(">(?<secret>[^<>\\n]++)</");

  /** The quotes may be escaped, as within a string of JSON. */
  private static final Pattern QUOTED =
      Pattern.compile("\\[?(\\\\*+[\"'])(?<secret>.{0,8192}?)(?<!\\\\)\\1");

  private static final Pattern BRACED = Pattern.compile("(?<==)\\{(?<secret>[^{}\"\\n]++)}");
  private static final Pattern REST_OF_HEADER =
      Pattern.compile("\\[*+(?<secret>[^\\r\\n\"'\\\\\\]]++)");

  /** Ends before the next parameter, or before the punctuation that ends its word. */
  private static final Pattern BARE =
      Pattern.compile(
          "(?![\\[{]|\\$\\{)[\"']?+(?<secret>[^\\s\"']+?)(?=[&,;][\\w .-]{1,40}=|[,;.)\\]}\\\\]{0,8}(?:[\\s\"']|$))");

  /** A pattern, and a part in lower case without which it need not be tried. */
  private record Form(String hint, Pattern pattern) {
    Form(String hint, String pattern) {
      this(hint, Pattern.compile(pattern));
    }
  }

  private static final List<Form> WITHOUT_NAME =
      List.of(
          new Form("://", "://[^\\s/:@\"]*+:(?<secret>[^\\s/\"]+)@"),
          new Form("nats:", "nats://(?<secret>[^\\s/:@]++)@"),
          new Form(":thin:", ":thin:\\w++/(?<secret>[^\\s@:]++)@"),
          new Form("@tcp", "\\w:(?<secret>[^\\s:]+)@tcp\\("),
          new Form("-u", " (?:-u|--user)[ =][\"']?[a-zA-Z][\\w.@-]*+:(?<secret>[^\\s\"']++)"),
          new Form(" -a ", "-cli .{0,200}?(?<= )-a (?<secret>[^\\s\"']++)"),
          new Form(" -p", "(?:mysql|mariadb).{0,200}? -p(?<secret>[^\\s\"']++)"),
          new Form("auth-pass", "auth-pass \\S++ (?<secret>\\S++)"),
          new Form("identified", "(?i)identified by '(?<secret>[^'\\n]++)"),
          new Form("bearer", "Bearer (?<secret>[\\w.~+/=-]{6,}+)"),
          new Form("key---", "PRIVATE KEY-----(?<secret>[\\w\\s+/=\\\\]++)-----END"));

  private SecretSyntax() {}

  /** Returns whether all the value of this setting, property or variable is a secret. */
  static boolean isSecret(String name, String value) {
    if (NO_VALUE.matcher(value).matches() || HARMLESS_NAME.matcher(name).find()) {
      return false;
    }
    return SURE_NAME.matcher(name).find()
        || (!NUMBER.matcher(value).matches()
            && (LIKELY_NAME.matcher(name).find() || SETTING_NAME.matcher(name).find()));
  }

  /** Returns whether a value is a number or a short word, which texts contain for other reasons. */
  static boolean isCommon(String value) {
    return NUMBER.matcher(value).matches() || WORD.matcher(value).matches();
  }

  /** Returns the positions of the characters of secrets. */
  static BitSet find(String text) {
    BitSet found = new BitSet();
    String lower = text.toLowerCase(Locale.ROOT);
    if (HINTS.stream().anyMatch(lower::contains)) {
      markNamed(text, found);
    }
    for (Form form : WITHOUT_NAME) {
      if (lower.contains(form.hint())) {
        for (Matcher value = form.pattern().matcher(text); value.find(); ) {
          mark(value, found);
        }
      }
    }
    return found;
  }

  private static void markNamed(String text, BitSet found) {
    Matcher name = NAME.matcher(text);
    for (int from = 0; name.find(from); from = Math.max(name.end(), found.length())) {
      boolean sure = SURE_NAME.matcher(name.group()).find();
      if (sure || LIKELY_NAME.matcher(name.group()).find()) {
        valueAfter(name, text)
            .filter(value ->
                sure
                    || !isProse(
                        text.substring(name.end(), value.start("secret")), value.group("secret")))
            .filter(value -> !isWorkingDirectory(name, value.group("secret"), text))
            .ifPresent(value -> mark(value, found));
      }
    }
  }

  /** After a semicolon, {@code PWD} is the password of an ODBC connection string. */
  private static boolean isWorkingDirectory(Matcher name, String value, String text) {
    return name.group().matches("(OLD)?PWD")
        && value.startsWith("/")
        && !text.startsWith(";", name.start() - 1)
        && !text.startsWith("; ", name.start() - 2);
  }

  /** As in {@code token=17} and {@code auth: failed}. */
  private static boolean isProse(String separator, String value) {
    return separator.equals(": ") ? isCommon(value) : NUMBER.matcher(value).matches();
  }

  private static void mark(Matcher value, BitSet found) {
    String secret = value.group("secret");
    if (!NO_VALUE.matcher(secret).matches() && !Secrets.MASK.equals("[" + secret + "]")) {
      found.set(value.start("secret"), value.end("secret"));
    }
  }

  private static Optional<Matcher> valueAfter(Matcher name, String text) {
    List<Pattern> separators = new ArrayList<>(List.of(ASSIGNMENT));
    if (name.group().startsWith("-") || name.group().matches("requirepass|masterauth")) {
      separators.add(AFTER_FLAG);
    } else if (name.start() == 0 || text.charAt(name.start() - 1) == '\n') {
      separators.add(BEFORE_LAST_WORD);
    }
    List<Pattern> values =
        List.of(QUOTED, BRACED, HEADER.matcher(name.group()).find() ? REST_OF_HEADER : BARE);
    return first(separators, text, name.end())
        .flatMap(separator -> first(values, text, separator.end()))
        .or(() -> first(List.of(ELEMENT), text, name.end()));
  }

  private static Optional<Matcher> first(List<Pattern> patterns, String text, int at) {
    return patterns.stream()
        .map(each -> each.matcher(text).region(at, text.length()).useTransparentBounds(true))
        .filter(Matcher::lookingAt)
        .findFirst();
  }
}
