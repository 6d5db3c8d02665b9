package dev.ordeal.report.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.history.text.LimitedJson;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks secrets in texts that are stored or reported. A secret is recognized by its surroundings,
 * as in {@code password=x}, or because this JVM has learned its value from a setting, a file or its
 * environment.
 */
public final class Secrets {
  /** What stands in place of a secret. */
  public static final String MASK = "[masked]";

  private static final int SHORTEST = 6;
  private static final int LONGEST = 16_384;
  private static final Pattern PIECE = Pattern.compile("[^\\r\\n]{1," + LONGEST + "}+");
  private static final Pattern PATH_OR_TEMPLATE = Pattern.compile("\\.?/[a-z\\d_./-]*+|.*\\$\\{.*");

  /** Colours and cursor moves, links and titles, and the choice of a character set. */
  private static final Pattern TERMINAL_CODE =
      Pattern.compile("\\e(?:\\[[0-?]*+[ -/]*+[@-~]|\\][^\\a\\e\\n]*+(?:\\a|\\e\\\\)|[()][0-B])");

  private static final Pattern SCHEME = Pattern.compile("(?i)^(bearer|basic|token|apikey) ");
  private static final NavigableSet<String> KNOWN = new TreeSet<>();

  /** Hashes of how the known values begin, so that their number does not slow a search. */
  private static final BitSet BEGINNINGS = new BitSet();

  static {
    learn(System.getenv());
    System.getProperties()
        .stringPropertyNames()
        .forEach(name -> learn(name, System.getProperty(name, "")));
  }

  private Secrets() {}

  /** Remembers the secrets among named values. */
  public static void learn(Map<String, ?> values) {
    values.forEach((name, value) -> learn(name, String.valueOf(value)));
  }

  /** Remembers a value if its name calls it a secret, and any secrets within it. */
  public static void learn(String name, String value) {
    if (SecretSyntax.isSecret(name, value)) {
      remember(value);
    }
    BitSet found = SecretSyntax.find(value);
    for (int from = found.nextSetBit(0);
        from >= 0;
        from = found.nextSetBit(found.nextClearBit(from))) {
      remember(value.substring(from, found.nextClearBit(from)));
    }
  }

  /** Remembers the secrets of a command line, or of a list of {@code NAME=value}. */
  public static void learn(List<String> words) {
    String flag = "";
    for (String word : words) {
      String[] pair = word.split("=", 2);
      if (pair.length == 2 && pair[0].matches("[\\w.-]++")) {
        learn(pair[0], pair[1]);
      }
      learn(word.startsWith("-") ? "" : flag, word);
      flag = word.matches("-[\\w.-]++") ? word : "";
    }
    learn("", String.join(" ", words.stream().filter(word -> !word.contains("=")).toList()));
  }

  /**
   * Remembers the values of a file of variables, whatever their names.
   *
   * @param isPublic says whether a value is also a name that reports need, such as a service's
   */
  public static void learnAll(Map<String, String> variables, Predicate<String> isPublic) {
    variables.forEach((name, value) ->
        VariableSecrets.in(name, value)
            .filter(isPublic.negate())
            .forEach(secret -> remember(secret, Secrets::canBeMasked)));
  }

  /** Remembers a secret, also as URLs and JSON write it. */
  public static void remember(String secret) {
    remember(secret, Secrets::isDistinct);
  }

  private static void remember(String secret, Predicate<String> isWorthIt) {
    secret
        .lines()
        .filter(line -> line.length() <= LONGEST)
        .map(line -> SCHEME.matcher(line.strip()).replaceFirst(""))
        .filter(isWorthIt)
        .flatMap(line ->
            Stream.of(
                line, decoded(line), URLEncoder.encode(line, UTF_8), LimitedJson.escaped(line)))
        .filter(isWorthIt)
        .forEach(Secrets::add);
  }

  /** Remembers the text of a file that is secret as a whole, and the named secrets within it. */
  public static void rememberFile(String content) {
    PIECE.matcher(content).results().forEach(piece -> remember(piece.group()));
    learn(content.lines().toList());
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException notOfUrl) {
      return text;
    }
  }

  /** To mask each "postgres" would ruin a log, and give the password away too. */
  private static boolean isDistinct(String value) {
    return canBeMasked(value) && !SecretSyntax.isCommon(value);
  }

  private static boolean canBeMasked(String value) {
    return value.length() >= SHORTEST
        && !value.contains(MASK)
        && !PATH_OR_TEMPLATE.matcher(value).matches();
  }

  /** Adds one of the {@link #known} values of another JVM. */
  public static synchronized void add(String value) {
    if (canBeMasked(value)) {
      KNOWN.add(value);
      BEGINNINGS.set(beginning(value, 0));
    }
  }

  /** Returns the values that are masked wherever they occur. */
  public static synchronized List<String> known() {
    return List.copyOf(KNOWN);
  }

  private static int beginning(String text, int at) {
    return ((text.charAt(at) * 31 + text.charAt(at + 1)) * 31 + text.charAt(at + 2)) & 0xffff;
  }

  private static synchronized void markKnown(String text, BitSet found) {
    for (int at = 0; at + SHORTEST <= text.length(); at++) {
      if (BEGINNINGS.get(beginning(text, at))) {
        String prefix = text.substring(at, at + SHORTEST);
        for (String value : KNOWN.subSet(prefix, prefix + Character.MAX_VALUE)) {
          if (text.startsWith(value, at)) {
            found.set(at, at + value.length());
          }
        }
      }
    }
  }

  /** Returns a text without its secrets, and without the terminal codes that could hide one. */
  public static String masked(String text) {
    String plain = text.indexOf('\033') < 0 ? text : TERMINAL_CODE.matcher(text).replaceAll("");
    return withKnownMasked(plain, SecretSyntax.find(plain));
  }

  /** Masks only the {@link #known} values, in a name that stored scenarios may expect. */
  public static String maskedName(String name) {
    return withKnownMasked(name, new BitSet());
  }

  private static String withKnownMasked(String text, BitSet found) {
    markKnown(text, found);
    if (found.isEmpty()) {
      return text;
    }
    StringBuilder masked = new StringBuilder();
    int end = 0;
    for (int from = found.nextSetBit(0); from >= 0; from = found.nextSetBit(end)) {
      masked.append(text, end, from).append(MASK);
      end = found.nextClearBit(from);
    }
    return masked.append(text, end, text.length()).toString();
  }

  /** Returns the value of a setting or a property without its secrets. */
  public static String masked(String name, String value) {
    return SecretSyntax.isSecret(name, value) ? MASK : masked(value);
  }

  /** Returns settings, as JSON values, without their secrets. */
  public static Map<String, Object> masked(Map<String, Object> settings) {
    learn(settings);
    Map<String, Object> masked = new LinkedHashMap<>(settings);
    masked.replaceAll((name, value) -> {
      String shown = masked(name, String.valueOf(value));
      return shown.equals(String.valueOf(value)) ? value : shown;
    });
    return masked;
  }
}
