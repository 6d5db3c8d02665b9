package dev.ordeal.history.text;

/** The limits on files that users give; {@code docs/guides/histories.md} names the main ones. */
public final class Limits {
  /** The length of a line or record of a history. */
  public static final int RECORD_BYTES = 16 << 20;

  /** How deep lists and maps may be nested. */
  public static final int DEPTH = 256;

  /** The digits of a number; parsing takes their square. */
  public static final int DIGITS = 1000;

  /** The forms within one form of EDN, each of which takes many times its length in memory. */
  public static final int FORMS = 3_000_000;

  /**
   * The maximum number of lists and objects in one JSON record. Each takes far more memory than its
   * text.
   */
  public static final int JSON_COLLECTIONS = 500_000;

  /** The error message for a record that exceeds {@link #JSON_COLLECTIONS}. */
  public static final String TOO_MANY_COLLECTIONS =
      "the record has more than " + JSON_COLLECTIONS + " lists and objects";

  /** The columns of a table, as in Excel. */
  public static final int COLUMNS = 16_384;

  /** The size of a YAML file, and of its texts with the aliases written out. */
  public static final int YAML_BYTES = 3 << 20;

  /** The keys and values of a YAML file, with its aliases written out. */
  public static final int YAML_VALUES = 50_000;

  /** The same for a file of regressions, which Ordeal itself may fill up to {@link #YAML_BYTES}. */
  public static final int REGRESSION_VALUES = 500_000;

  /** The same for a Compose file, whose services may all share one long environment. */
  public static final int COMPOSE_VALUES = 500_000;

  /** The size of a scenario. */
  public static final int SCENARIO_BYTES = 16 << 20;

  /** How many times its size a gzipped file may unpack to, beyond {@link #UNPACKED_BYTES}. */
  static final int UNPACKED_RATIO = 200;

  static final int UNPACKED_BYTES = 4 << 20;

  /** Says that {@link #DEPTH} is exceeded. */
  public static final String TOO_DEEP = "values are nested more than " + DEPTH + " deep";

  /** Says that {@link #DIGITS} is exceeded. */
  public static final String TOO_MANY_DIGITS = "a number has more than " + DIGITS + " digits";

  private static final int MESSAGE_CHARACTERS = 1000;
  private static final int KEPT_CHARACTERS = 150;

  private Limits() {}

  /** Says that a limit is exceeded, so that no other reading of the text is tried. */
  public static final class Exceeded extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    /** Names the limit. */
    public Exceeded(String problem) {
      super(problem);
    }
  }

  /** Returns a message in one line, without its middle if it quotes a long text. */
  public static String shortened(String message) {
    String text = String.valueOf(message).replace("\n", "\\n").replace("\r", "\\r");
    if (text.length() > MESSAGE_CHARACTERS) {
      text =
          text.substring(0, KEPT_CHARACTERS)
              + " … "
              + text.substring(text.length() - KEPT_CHARACTERS);
    }
    return text;
  }
}
