package dev.ordeal.recovery.overlaps;

import dev.ordeal.recovery.calls.CallNames.Kind;
import dev.ordeal.runner.walk.Call;
import java.util.List;
import java.util.regex.Pattern;

/** What the name of a call says about the data that it touches. */
final class CallRole {
  private static final Pattern READS =
      Pattern.compile(
          "(?:SELECT|WITH|FIND|AGGREGATE|[HM]{0,2}GET\\w*|EXISTS|[LZ]RANGE\\w*|LLEN|S\\w*MEMBERS?)(?: .*)?");

  private CallRole() {}

  static boolean reads(Call call) {
    return READS.matcher(call.name()).matches()
        || (call.name().startsWith("gRPC ") && cannotWrite(call));
  }

  static boolean cannotWrite(Call call) {
    return !call.name().isEmpty() && Kind.of(call.name()) != Kind.WRITE;
  }

  /** Returns the calls that write. To an SQL server, {@code SET} only changes a setting. */
  static List<Call> writes(List<Call> calls) {
    return calls.stream()
        .filter(call -> Kind.of(call.name()) == Kind.WRITE)
        .filter(call ->
            !call.name().equals("SET")
                || calls.stream()
                    .noneMatch(other ->
                        other.pair().equals(call.pair()) && other.name().startsWith("SELECT ")))
        .toList();
  }

  static boolean commits(Call call, Call write) {
    return Kind.of(call.name()) == Kind.COMMIT && call.pair().equals(write.pair());
  }

  static boolean deletes(Call call) {
    return call.name().matches("(?:DELETE|H?DEL|UNLINK|[LSZ]REM)(?: .*)?");
  }

  /**
   * Returns whether two calls have the same table or path, or the same server if neither has one.
   */
  static boolean touchSameData(Call one, Call other) {
    return one.dependency().equals(other.dependency()) && subject(one).equals(subject(other));
  }

  private static String subject(Call call) {
    return call.name().replaceFirst("\\S*+", "");
  }
}
