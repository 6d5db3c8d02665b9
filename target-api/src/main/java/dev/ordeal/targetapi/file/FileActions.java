package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.MaintainedTarget;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sections {@code upgrade}, {@code maintenance} and {@code members} of a target file.
 *
 * @param upgrade how the next version starts
 */
record FileActions(
    Optional<NodeStart> upgrade,
    boolean rollsBack,
    Map<String, AdminCall> tasks,
    Optional<Members> members) {
  /**
   * How members change.
   *
   * @param join more words for the command of a node that joins
   */
  record Members(AdminCall change, List<Template> join, boolean startsFirst) {}

  static FileActions read(Fields file, Path folder, List<String> kept) {
    for (String key :
        List.of("nodes", "form", "after-start", "upgrade", "maintenance", "members")) {
      if (file.optional(key).isPresent() && file.optional("node").isEmpty()) {
        throw file.required(key)
            .wrong("this needs nodes that Ordeal starts: add the section 'node'");
      }
    }
    Optional<Fields> upgrade =
        file.optional("upgrade")
            .map(section -> section.fields(List.of("command", "image", "rollback")));
    Map<String, AdminCall> tasks = new LinkedHashMap<>();
    file.optional("maintenance")
        .map(Value::entries)
        .orElse(Map.of())
        .forEach(
            (name, call) -> tasks.put(taskName(name, call), AdminCall.read(call, folder, kept)));
    return new FileActions(
        upgrade.map(fields -> NodeStart.read(file.required("node"), folder).upgraded(fields)),
        upgrade.flatMap(fields -> fields.optional("rollback")).map(Value::flag).orElse(false),
        tasks,
        file.optional("members").map(section -> members(section, folder, kept)));
  }

  private static String taskName(String name, Value place) {
    return place.checked(() -> new MaintainedTarget.Task(name, view -> {}).name());
  }

  private static Members members(Value section, Path folder, List<String> kept) {
    Fields fields = section.fields(List.of("change", "join", "start-first"));
    return new Members(
        AdminCall.read(
            fields.required("change"),
            folder,
            Stream.concat(Stream.of("members", "change"), kept.stream()).toList()),
        NodeStart.words(fields.optional("join").map(Value::list).orElse(List.of())),
        fields.optional("start-first").map(Value::flag).orElse(true));
  }

  FileActions afterUpgrade() {
    return new FileActions(Optional.empty(), false, tasks, members);
  }

  Stream<AdminCall> calls() {
    return Stream.concat(tasks.values().stream(), members.map(Members::change).stream());
  }
}
