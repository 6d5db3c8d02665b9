package dev.ordeal.targetapi.file;

import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.workload.TransactionWorkloads;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The section {@code sql} of a target file.
 *
 * @param failures the SQL states after which a statement has surely had no effect
 * @param failureCodes the same, as the database's own error codes
 */
record SqlApi(
    JdbcDriver driver,
    Map<RegisterCall, Template> calls,
    List<String> setup,
    Set<String> failures,
    Set<Integer> failureCodes,
    Optional<SqlIsolation> isolation,
    Optional<Template> append) {
  /**
   * Serialization failure, deadlock and read-only transaction. Not their whole classes: 40003 says
   * that the outcome is unknown.
   */
  private static final List<String> ROLLED_BACK = List.of("40001", "40P01", "25006");

  static SqlApi read(Value section, Path folder, List<String> kept) {
    Fields sql =
        section.fields(
            List.of(
                "driver",
                "url",
                "user",
                "password",
                "fail",
                "setup",
                "read",
                "write",
                "delete",
                "cas",
                "create",
                "read-local",
                "isolation",
                "level",
                "append"));
    for (String key : List.of("level", "append")) {
      if (sql.optional(key).isPresent() && sql.optional("isolation").isEmpty()) {
        throw sql.required(key).wrong("this is for transactions: give their 'isolation' too");
      }
    }
    Set<String> failures = new TreeSet<>(ROLLED_BACK);
    Set<Integer> codes = new TreeSet<>();
    for (Value each : sql.optional("fail").map(Value::list).orElse(List.of())) {
      if (each.isMapping()) {
        Value code = each.fields(List.of("code")).required("code");
        codes.add((int) code.whole(1, Integer.MAX_VALUE));
      } else {
        failures.add(state(each));
      }
    }
    return new SqlApi(
        new JdbcDriver(sql, folder, kept),
        RegisterCall.read(sql, SqlApi::statement),
        sql.optional("setup").stream()
            .flatMap(list -> list.list().stream())
            .map(Variables::plain)
            .toList(),
        failures,
        codes,
        sql.optional("isolation").map(value -> SqlIsolation.read(value, sql.optional("level"))),
        sql.optional("append").map(value -> statement(RegisterCall.WRITE, value)));
  }

  private static String state(Value value) {
    if (!(value.plain() instanceof String state) || !state.matches("[0-9A-Z]{5}")) {
      throw value.wrong("expected an SQL state in quotes, such as \"57P03\", or {code: 1290}");
    }
    return state;
  }

  private static Template statement(RegisterCall kind, Value value) {
    Template template = Template.read(value.checkedText(), kind.placeholders());
    if (kind == RegisterCall.DELETE && template.placeholders().isEmpty()) {
      throw value.wrong(RegisterCall.DELETES_MORE);
    }
    long quotes = 0;
    for (int i = 0; i < template.placeholders().size(); i++) {
      quotes += template.texts().get(i).chars().filter(each -> each == '\'').count();
      if (quotes % 2 == 1) {
        throw value.wrong(
            "${%s} is bound as a parameter: write it without quotes"
                .formatted(template.placeholders().get(i).name()));
      }
    }
    return template;
  }

  boolean isFailure(SQLException e) {
    return failures.contains(String.valueOf(e.getSQLState()))
        || failureCodes.contains(e.getErrorCode());
  }

  Set<String> functions() {
    Set<String> functions = new TreeSet<>(RegisterCall.functions(calls.keySet(), !setup.isEmpty()));
    isolation.ifPresent(any -> functions.add("txn"));
    return functions;
  }

  Optional<String> refusal(String workload) {
    boolean appends =
        TransactionWorkloads.contains(workload) && TransactionWorkloads.hasLists(workload);
    return appends && isolation.isPresent() && append.isEmpty()
        ? Optional.of(
            "the workload '%s' needs the statement 'append' in 'sql'; register-txn does not"
                .formatted(workload))
        : driver.refusal();
  }
}
