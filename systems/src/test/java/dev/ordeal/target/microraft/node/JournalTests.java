package dev.ordeal.target.microraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.persistence.RestoredRaftState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node of MicroRaft knows after a restart. */
class JournalTests {
  private static final RaftModelFactory MODEL = new DefaultRaftModelFactory();
  private static final RaftEndpoint SELF = new Endpoint("n1");

  @TempDir private Path directory;

  private static LogEntry entry(long index, String operation) {
    return MODEL.createLogEntryBuilder().setIndex(index).setTerm(1).setOperation(operation).build();
  }

  private static Journal started(Path file) throws IOException {
    Journal journal = new Journal(file);
    journal.persistAndFlushLocalEndpoint(
        MODEL
            .createRaftEndpointPersistentStateBuilder()
            .setLocalEndpoint(SELF)
            .setVoting(true)
            .build());
    journal.persistAndFlushInitialGroupMembers(
        MODEL
            .createRaftGroupMembersViewBuilder()
            .setLogIndex(0)
            .setMembers(List.of(SELF))
            .setVotingMembers(List.of(SELF))
            .build());
    return journal;
  }

  private Path journal() throws IOException {
    Path file = directory.resolve("journal");
    Journal journal = started(file);
    journal.persistAndFlushTerm(
        MODEL.createRaftTermPersistentStateBuilder().setTerm(1).setVotedFor(SELF).build());
    journal.persistLogEntries(List.of(entry(1, ""), entry(2, "write x 1"), entry(3, "write x 2")));
    journal.truncateLogEntriesFrom(3);
    journal.persistLogEntries(List.of(entry(3, "write x 3")));
    journal.flush();
    return file;
  }

  private static List<Object> operations(Path file) throws IOException {
    RestoredRaftState restored = new Journal(file).restored().orElseThrow();
    assertThat(restored.getLocalEndpointPersistentState().getLocalEndpoint()).isEqualTo(SELF);
    assertThat(restored.getTermPersistentState().getVotedFor()).isEqualTo(SELF);
    return restored.getLogEntries().stream().map(LogEntry::getOperation).toList();
  }

  @Test
  void a_node_restores_what_it_has_written() throws IOException {
    assertThat(operations(journal())).containsExactly("", "write x 1", "write x 3");
  }

  @Test
  void a_record_that_was_cut_short_is_dropped_and_written_over() throws IOException {
    Path file = journal();
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length - 3));

    assertThat(operations(file)).containsExactly("", "write x 1");
    new Journal(file).persistLogEntries(List.of(entry(3, "write x 4")));
    assertThat(operations(file)).containsExactly("", "write x 1", "write x 4");
  }

  @Test
  void a_node_that_stopped_before_its_first_election_is_in_term_zero() throws IOException {
    Path file = directory.resolve("journal");
    started(file);

    assertThat(new Journal(file).restored().orElseThrow().getTermPersistentState().getTerm())
        .isZero();
  }

  @Test
  void a_fetched_snapshot_counts_although_the_node_took_its_own_in_between() throws IOException {
    Path file = journal();
    Journal journal = new Journal(file);
    for (SnapshotChunk each : List.of(chunk(20, 0), chunk(2, 0), chunk(2, 1), chunk(20, 1))) {
      journal.persistSnapshotChunk(each);
    }

    assertThat(new Journal(file).restored().orElseThrow().getSnapshotEntry().getIndex())
        .isEqualTo(20);
  }

  private static SnapshotChunk chunk(long index, int ofTwo) {
    return MODEL
        .createSnapshotChunkBuilder()
        .setIndex(index)
        .setTerm(1)
        .setOperation(List.of())
        .setSnapshotChunkIndex(ofTwo)
        .setSnapshotChunkCount(2)
        .setGroupMembersView(
            MODEL
                .createRaftGroupMembersViewBuilder()
                .setMembers(List.of(SELF))
                .setVotingMembers(List.of(SELF))
                .build())
        .build();
  }

  @Test
  void a_command_may_be_of_any_length() throws IOException {
    Path file = journal();
    List<String> commands = List.of("7".repeat(20_000), "8".repeat(70_001));
    new Journal(file)
        .persistLogEntries(List.of(entry(4, commands.get(0)), entry(5, commands.get(1))));

    assertThat(operations(file).subList(3, 5)).isEqualTo(commands);
  }

  @Test
  void a_node_that_never_ran_has_nothing_to_restore() throws IOException {
    assertThat(new Journal(directory.resolve("missing")).restored()).isEmpty();
  }
}
