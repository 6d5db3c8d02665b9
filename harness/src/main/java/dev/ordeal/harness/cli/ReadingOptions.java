package dev.ordeal.harness.cli;

import dev.ordeal.history.HistoryFormat;
import dev.ordeal.history.ReadOptions;
import dev.ordeal.history.UnknownOutcome;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that decide how a recorded history is read. */
final class ReadingOptions {

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      converter = FormatConverter.class,
      description =
          "Format of the files: jsonl, edn, jepsen-log, porcupine-kv, csv or sessions (default:"
              + " detected from their content).")
  private HistoryFormat format;

  @Option(
      names = "--keyed",
      negatable = true,
      description =
          "Values are [key value], as Jepsen writes independent keys: judge each key for itself"
              + " (default: if reads are invoked with [key nil]).")
  private Boolean keyed;

  @Option(
      names = "--map",
      paramLabel = "NAME=NAME",
      split = ",",
      description =
          "Give functions the names that models know, as in --map lock=acquire,unlock=release.")
  private Map<String, String> functions = Map.of();

  @Option(
      names = "--unknown",
      paramLabel = "WHAT",
      split = ",",
      converter = UnknownConverter.class,
      description =
          "Outcomes to take as unknown: nil-reads (reads that returned nothing, as in Knossos) or"
              + " timeouts (failures by a time-out, which may have taken effect after all).")
  private List<UnknownOutcome> unknown = List.of();

  @Option(
      names = "--as-text",
      description =
          "Compare values as text: 1, 1.0 and \"1\" are the same, as for stores that return"
              + " strings.")
  private boolean asText;

  @Option(
      names = "--time-unit",
      paramLabel = "UNIT",
      converter = TimeUnitConverter.class,
      description =
          "Unit of the times in JSON and CSV: s, ms, us or ns (default: what the file says; without"
              + " a unit only the order of times counts).")
  private TimeUnit timeUnit;

  ReadOptions reading() {
    return new ReadOptions(format, keyed, functions, Set.copyOf(unknown), asText, timeUnit);
  }

  /** Reads the symbol of a unit of time. */
  static final class TimeUnitConverter implements ITypeConverter<TimeUnit> {
    @Override
    public TimeUnit convert(String symbol) {
      return switch (symbol) {
        case "s" -> TimeUnit.SECONDS;
        case "ms" -> TimeUnit.MILLISECONDS;
        case "us" -> TimeUnit.MICROSECONDS;
        case "ns" -> TimeUnit.NANOSECONDS;
        default ->
            throw new TypeConversionException(
                "there is no unit \"" + symbol + "\"; there are s, ms, us and ns");
      };
    }
  }

  /** Reads the name of an outcome to take as unknown. */
  static final class UnknownConverter implements ITypeConverter<UnknownOutcome> {
    @Override
    public UnknownOutcome convert(String word) {
      try {
        return UnknownOutcome.of(word);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  /** Reads the name of a format. */
  static final class FormatConverter implements ITypeConverter<HistoryFormat> {
    @Override
    public HistoryFormat convert(String word) {
      try {
        return HistoryFormat.of(word);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
