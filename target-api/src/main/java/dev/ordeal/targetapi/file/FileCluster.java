package dev.ordeal.targetapi.file;

import dev.ordeal.targetapi.yaml.Fields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys {@code nodes}, {@code form}, {@code after-start} and {@code leader} of a target file.
 *
 * @param kept the names of the values that the steps keep
 */
record FileCluster(
    Optional<Integer> size,
    List<SetupStep> form,
    List<SetupStep> afterStart,
    Optional<LeaderCall> leader,
    List<String> kept) {
  private static final int MOST_NODES = 99;

  static FileCluster read(Fields file, Path folder) {
    List<String> kept = new ArrayList<>();
    return new FileCluster(
        file.optional("nodes").map(value -> (int) value.whole(1, MOST_NODES)),
        SetupStep.read(file.optional("form"), SetupStep.Nodes.FIRST, folder, kept),
        SetupStep.read(file.optional("after-start"), SetupStep.Nodes.ALL, folder, kept),
        file.optional("leader").map(section -> LeaderCall.read(section, folder, kept)),
        kept);
  }

  /** Returns it for nodes that Compose starts, which form their cluster themselves. */
  FileCluster formed() {
    return new FileCluster(size, List.of(), List.of(), leader, kept);
  }

  FileCluster withServices(Map<String, String> services) {
    return new FileCluster(
        size,
        form,
        afterStart,
        leader.map(each -> new LeaderCall(each.call(), each.name(), services)),
        kept);
  }

  Stream<AdminCall> calls() {
    return Stream.concat(
        Stream.concat(form.stream(), afterStart.stream()).map(SetupStep::call),
        leader.map(LeaderCall::call).stream());
  }
}
