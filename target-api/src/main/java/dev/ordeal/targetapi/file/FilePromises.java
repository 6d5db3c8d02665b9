package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.Survives;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.workload.Consistency;
import dev.ordeal.workload.settings.Durations;
import dev.ordeal.workload.settings.Nearest;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a target file says that its system promises.
 *
 * @param ofRegisters the settings of the register workload that it states, as JSON values
 */
record FilePromises(
    Optional<Survives> nodes,
    Optional<List<String>> faults,
    Optional<Boolean> oneLog,
    Map<String, Object> ofRegisters) {
  private static final List<String> LOSSES = List.of("minority", "one", "all-but-one", "nothing");

  /** The families of faults, and the single faults of disks. */
  private static final List<String> FAULTS =
      Stream.concat(
              Faults.BUILT_IN.known().stream().map(Fault::family),
              Stream.of(DiskFault.Kind.values()).map(kind -> DiskFault.FAMILY + ":" + kind.word()))
          .toList();

  static FilePromises read(Fields file) {
    Optional<Fields> section =
        file.optional("survives").map(value -> value.fields(List.of("nodes", "faults")));
    return new FilePromises(
        section
            .flatMap(fields -> fields.optional("nodes"))
            .map(word -> ValueType.oneOf(Survives.class).parse(word.oneOf(LOSSES))),
        section
            .flatMap(fields -> fields.optional("faults"))
            .map(list -> list.list().stream().map(FilePromises::fault).toList()),
        file.optional("one-log").map(Value::flag),
        ofRegisters(file));
  }

  private static Map<String, Object> ofRegisters(Fields file) {
    Map<String, Object> stated = new TreeMap<>();
    file.optional(Consistency.PROMISES.name())
        .map(word -> word.oneOf(List.of(Consistency.PROMISES.type().label().split("\\|"))))
        .ifPresent(word -> stated.put(Consistency.PROMISES.name(), word));
    file.optional(Consistency.CONVERGES_WITHIN.name())
        .ifPresent(time ->
            stated.put(Consistency.CONVERGES_WITHIN.name(), Durations.inSeconds(time.length())));
    if (stated.equals(Map.of(Consistency.PROMISES.name(), "eventual"))) {
      throw file.required(Consistency.PROMISES.name())
          .wrong("this needs a time: add a line such as 'converges-within: 30s'");
    }
    return stated;
  }

  private static String fault(Value word) {
    if (!FAULTS.contains(word.text())) {
      throw word.wrong(Nearest.unknown("fault", word.text(), FAULTS));
    }
    return word.text();
  }
}
