package dev.ordeal.node.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.node.invariant.ProtocolInvariant;
import dev.ordeal.node.invariant.Violation;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The traces that the releases wrote can still be checked: the trace of n1 in {@code log-1},
 * without snapshots, and a trace from e7b52026 that covers two starts, with snapshots. Never change
 * these files.
 */
class StoredTracesTests {

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"without-snapshots", "with-snapshots"})
  void a_stored_trace_is_read_to_its_last_start(String name) throws Exception {
    String trace = stored(name);
    assertThat(violations(trace)).isEmpty();

    String withoutLog = trace.replaceAll("\"recovered\":\\[.+]}", "\"recovered\":[]}");
    assertThat(violations(withoutLog))
        .extracting(Violation::invariant)
        .contains(ProtocolInvariant.I09);
  }

  /** Only a start with more than 4096 records has a hash. The first release computed this one. */
  @Test
  void the_hash_of_known_records_has_no_epochs_in_a_trace_without_snapshots() throws IOException {
    String trace =
        """
        {"process":1,"members":3,"replicas":3,"known":0,"hash":"0","recovered":[]}
        {"persist":1,"records":[{"group":0,"promised":"1.n1"}]}
        {"durable":1}
        {"process":2,"members":3,"replicas":3,"known":1,"hash":"19563e4ed7532156","recovered":[]}
        """;

    assertThat(violations(trace)).isEmpty();
  }

  @Test
  void a_later_version_is_refused_by_name_wherever_it_begins() throws Exception {
    String trace = stored("with-snapshots");
    String later = "{\"process\":9,\"version\":2}\n";
    String refusal = "n1.jsonl, line %s: found trace version 2; readable versions: 1";

    assertThatThrownBy(() -> violations(later)).hasMessageEndingWith(refusal, 1);
    assertThatThrownBy(() -> violations(trace + later))
        .hasMessageEndingWith(refusal, trace.lines().count() + 1);
  }

  private String stored(String name) throws IOException, URISyntaxException {
    String resource = "/dev/ordeal/node/stored/trace-1/" + name + "/n1.jsonl";
    return Files.readString(Path.of(getClass().getResource(resource).toURI()));
  }

  private List<Violation> violations(String trace) throws IOException {
    Path file = Files.writeString(directory.resolve("n1.jsonl"), trace);
    return TraceCheck.of(Map.of("n1", file)).violations();
  }
}
