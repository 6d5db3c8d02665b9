package dev.ordeal.targetapi.file;

import dev.ordeal.targetapi.yaml.Fields;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The keys {@code nodes} and {@code form} of a target file. */
record FileCluster(Optional<Integer> size, Optional<AdminCall> form) {
  private static final int MOST_NODES = 99;

  static FileCluster read(Fields file, Path folder) {
    return new FileCluster(
        file.optional("nodes").map(value -> (int) value.whole(1, MOST_NODES)),
        file.optional("form").map(call -> AdminCall.read(call, folder, List.of())));
  }

  /** Returns it for nodes that Compose starts, which form their cluster themselves. */
  FileCluster formed() {
    return new FileCluster(size, Optional.empty());
  }

  Optional<ClientProgram> program() {
    return form.filter(AdminCall.Command.class::isInstance)
        .map(call -> ((AdminCall.Command) call).program());
  }
}
