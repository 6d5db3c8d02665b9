package dev.ordeal.harness.cli;

import dev.ordeal.check.FailedCas;
import dev.ordeal.history.ReadOptions;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that decide how a recorded history is read and interpreted. */
final class MeaningOptions {

  @Mixin private ReadingOptions reading = new ReadingOptions();

  @Option(
      names = "--failed-cas",
      paramLabel = "RULE",
      converter = FailedCasConverter.class,
      defaultValue = "ignore",
      description =
          "What a refused cas tells: nothing (ignore, as Jepsen has it), or that the value was not"
              + " the expected one (observe, as Porcupine has it) (${DEFAULT-VALUE}).")
  private FailedCas failedCas = FailedCas.IGNORE;

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      converter = InitialValueConverter.class,
      description =
          "Initial value of each object as JSON, such as 0 or '[1,2]'; or unknown, to take it from"
              + " the first reads (default: nothing).")
  private InitialValue initial;

  ReadOptions reading() {
    return reading.reading();
  }

  /** Returns the initial value, or null for that of the model. */
  InitialValue initial() {
    return initial;
  }

  FailedCas failedCas() {
    return failedCas;
  }

  /** Reads an initial value. */
  static final class InitialValueConverter implements ITypeConverter<InitialValue> {
    @Override
    public InitialValue convert(String text) {
      return InitialValue.of(text);
    }
  }

  /** Reads the name of a rule. */
  static final class FailedCasConverter implements ITypeConverter<FailedCas> {
    @Override
    public FailedCas convert(String word) {
      for (FailedCas rule : FailedCas.values()) {
        if (rule.word().equals(word)) {
          return rule;
        }
      }
      throw new TypeConversionException(
          "there is no rule \"" + word + "\"; there are ignore and observe");
    }
  }
}
