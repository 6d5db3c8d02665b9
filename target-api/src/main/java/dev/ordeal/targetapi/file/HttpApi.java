package dev.ordeal.targetapi.file;

import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The section {@code http} of a target file.
 *
 * @param value the JSON pointer to the value in the answer to a read; empty for the whole body
 * @param base64 whether that value is encoded
 * @param version the JSON pointer to its version, or the name of a header
 */
record HttpApi(
    Map<RegisterCall, Call> calls,
    List<Call> setup,
    Optional<String> value,
    boolean base64,
    Optional<String> version) {

  /** A request, and what its answers mean. */
  record Call(HttpRequestTemplate request, HttpAnswers answers) {}

  /** Reads the section, whose requests may use the values that steps have kept. */
  static HttpApi read(Value section, List<String> kept) {
    Fields http =
        section.fields(
            List.of(
                "headers",
                "fail",
                "setup",
                "read",
                "write",
                "delete",
                "cas",
                "create",
                "read-local"));
    Map<RegisterCall, Call> calls =
        RegisterCall.read(http, (kind, each) -> call(http, kind, each, kept));
    List<Call> setup =
        http.optional("setup").stream()
            .flatMap(list -> list.list().stream())
            .map(each -> call(http, each, List.of(), kept))
            .toList();
    Fields read = http.required("read").fields(keys(ownKeys(RegisterCall.READ)));
    Optional<String> version = read.optional("version").map(Value::text);
    Call delete = calls.get(RegisterCall.DELETE);
    if (delete != null && !delete.request().uses(RegisterCall.KEY)) {
      throw http.required("delete").wrong(RegisterCall.DELETES_MORE);
    }
    HttpAnswers ofRead = calls.get(RegisterCall.READ).answers();
    for (RegisterCall kind : List.of(RegisterCall.DELETE, RegisterCall.READ_LOCAL)) {
      calls.computeIfPresent(
          kind, (same, call) -> new Call(call.request(), call.answers().absentAs(ofRead)));
    }
    Call cas = calls.get(RegisterCall.CAS);
    if (cas != null && cas.request().uses(RegisterCall.VERSION) && version.isEmpty()) {
      throw read.wrong("cas uses ${version}, so 'version' must say here where the answer has it");
    }
    return new HttpApi(
        calls,
        setup,
        read.optional("value").map(HttpApi::pointer),
        read.optional("base64").map(Value::flag).orElse(false),
        version);
  }

  private static String pointer(Value value) {
    if (!value.text().startsWith("/")) {
      throw value.wrong("expected a JSON pointer, such as /items/0/value");
    }
    return value.text();
  }

  private static List<String> ownKeys(RegisterCall kind) {
    return switch (kind) {
      case READ -> List.of("absent", "value", "base64", "version");
      case WRITE, READ_LOCAL -> List.of();
      case DELETE -> List.of("absent");
      case CAS, CREATE -> List.of("mismatch");
    };
  }

  private static List<String> keys(List<String> own) {
    List<String> keys = new ArrayList<>(HttpRequestTemplate.KEYS);
    keys.addAll(List.of("ok", "fail"));
    keys.addAll(own);
    return keys;
  }

  private static Call call(Fields http, RegisterCall kind, Value value, List<String> kept) {
    List<String> names = new ArrayList<>(kind.placeholders());
    names.addAll(kept);
    if (kind == RegisterCall.CAS) {
      names.add(RegisterCall.VERSION);
    }
    return call(http, value, ownKeys(kind), names);
  }

  private static Call call(Fields http, Value value, List<String> ownKeys, List<String> names) {
    return new Call(
        new HttpRequestTemplate(value.fields(keys(ownKeys)), http.optional("headers"), names),
        HttpAnswers.read(value, http.optional("fail")));
  }

  Set<String> functions() {
    return RegisterCall.functions(calls.keySet(), !setup.isEmpty());
  }
}
