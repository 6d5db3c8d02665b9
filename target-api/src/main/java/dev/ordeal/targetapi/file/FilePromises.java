package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.Survives;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.workload.settings.Nearest;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The section {@code survives} and the key {@code one-log} of a target file. */
record FilePromises(
    Optional<Survives> nodes, Optional<List<String>> faults, Optional<Boolean> oneLog) {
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
        file.optional("one-log").map(Value::flag));
  }

  private static String fault(Value word) {
    if (!FAULTS.contains(word.text())) {
      throw word.wrong(Nearest.unknown("fault", word.text(), FAULTS));
    }
    return word.text();
  }
}
