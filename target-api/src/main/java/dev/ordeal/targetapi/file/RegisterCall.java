package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.CheckedTarget;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** What a client over HTTP or SQL can ask of a store, and the placeholders of each. */
enum RegisterCall {
  READ,
  /** A read of the node's own copy. */
  READ_LOCAL,
  WRITE,
  DELETE,
  CAS,
  /** A cas that expects no value. */
  CREATE;

  static final String KEY = "key";
  static final String VALUE = "value";
  static final String EXPECTED = "expected";
  static final String VERSION = "version";
  static final String DELETES_MORE = "it must use ${key}, or it would delete other data too";

  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  List<String> placeholders() {
    return switch (this) {
      case READ, READ_LOCAL, DELETE -> List.of(KEY);
      case WRITE, CREATE -> List.of(KEY, VALUE);
      case CAS -> List.of(KEY, VALUE, EXPECTED);
    };
  }

  /** Reads the calls that a file has; read and write are required. */
  static <T> Map<RegisterCall, T> read(Fields fields, BiFunction<RegisterCall, Value, T> reader) {
    Map<RegisterCall, T> calls = new EnumMap<>(RegisterCall.class);
    for (RegisterCall call : values()) {
      Optional<Value> given =
          call == READ || call == WRITE
              ? Optional.of(fields.required(call.word()))
              : fields.optional(call.word());
      given.ifPresent(value -> calls.put(call, reader.apply(call, value)));
    }
    if (calls.containsKey(CAS) != calls.containsKey(CREATE)) {
      throw fields.wrong(
          "give both or none of 'cas' and 'create', which writes a key only if it has no value");
    }
    return calls;
  }

  /** Returns the functions of a client with these calls. */
  static Set<String> functions(Set<RegisterCall> calls, boolean setsUp) {
    Set<String> functions = new TreeSet<>();
    calls.stream().filter(call -> call != CREATE).forEach(call -> functions.add(call.word()));
    if (setsUp) {
      functions.add(CheckedTarget.SETUP);
    }
    return functions;
  }
}
