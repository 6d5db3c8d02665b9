package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.ordeal.node.config.NodeConfig;
import dev.ordeal.node.paxos.GroupStatus;
import dev.ordeal.node.paxos.Input;
import dev.ordeal.node.paxos.NodeCore;
import dev.ordeal.node.paxos.NodeSettings;
import dev.ordeal.node.paxos.Now;
import dev.ordeal.node.paxos.Output;
import dev.ordeal.node.paxos.ReadMode;
import dev.ordeal.node.paxos.ReadSettings;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.paxos.Retention;
import dev.ordeal.node.paxos.Timing;
import dev.ordeal.node.policy.Policies;
import dev.ordeal.node.storage.CrashDisk;
import dev.ordeal.node.storage.Wal;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import dev.ordeal.node.wire.LogRecordCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/**
 * A node starts on a log of version 1, writes a snapshot and deletes the old segments. It crashes
 * at each operation on its disk, and again at each operation of the next start.
 */
class Version1CrashTests {

  private static final String FIRST = "wal-0000000001.log";
  private static final String LAST = "wal-0000000002.log";
  private static final Now NOW = new Now(0, 0);
  private static final Retention SNAPSHOT_AT_ONCE = new Retention(1, 4096, 256 << 10, 0);
  private static final Logger RECOVERY = (Logger) LoggerFactory.getLogger(NodeRecovery.class);

  /** How the last crash of the old program left its log. */
  enum Tail {
    WHOLE,
    TORN_FRAME,
    TORN_HEADER
  }

  private final SplittableRandom random = new SplittableRandom(1);
  private final CrashDisk stored = new CrashDisk();
  private NodeConfig config;

  @BeforeEach
  void load(@TempDir Path directory) throws Exception {
    // It would warn of each of thousands of repairs.
    RECOVERY.setLevel(Level.ERROR);
    try (StoredCluster cluster = new StoredCluster(1, directory)) {
      config = cluster.config(1);
      for (Path file : StoredCluster.files(cluster.data(1))) {
        stored.put(file.getFileName().toString(), Files.readAllBytes(file));
      }
    }
  }

  @AfterEach
  void logAgain() {
    RECOVERY.setLevel(null);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("store")
  void two_crashes_at_any_steps_lose_nothing(Tail tail) throws Exception {
    byte[] last = stored.read(LAST);
    if (tail == Tail.TORN_FRAME) {
      stored.put(LAST, Arrays.copyOf(last, last.length + 700));
    } else if (tail == Tail.TORN_HEADER) {
      stored.put("wal-0000000003.log", Arrays.copyOf(last, 100));
    }
    int withOldSegments = 0;
    int withoutThem = 0;

    for (CrashDisk once : crashes(stored)) {
      for (CrashDisk twice : crashes(once)) {
        assertWhole(twice.copy());
        withOldSegments += twice.list().contains(FIRST) ? 1 : 0;
        withoutThem += twice.list().contains(LAST) ? 0 : 1;
      }
    }

    assertThat(List.of(withOldSegments, withoutThem)).allMatch(count -> count > 100);
  }

  /** What a killed process and a power loss leave, at each operation and after the last one. */
  private List<CrashDisk> crashes(CrashDisk before) {
    List<CrashDisk> images = new ArrayList<>();
    boolean isDone = false;
    for (int operations = 0; !isDone; operations++) {
      CrashDisk disk = before.copy();
      disk.failAfter(operations);
      try {
        startAndSnapshot(disk);
        assertThat(disk.list()).doesNotContain(FIRST, LAST);
        isDone = true;
      } catch (StartException | IOException e) {
        assertThat(e).hasMessageContaining("the disk failed in");
      }
      images.add(disk.copy());
      images.add(disk.crash(random));
    }
    return images;
  }

  /** Drives the core as {@link LogWriter} does, but without threads. */
  private void startAndSnapshot(CrashDisk disk) throws StartException, IOException {
    NodeRecovery boot = NodeRecovery.recover(config, Policies.CORRECT, disk, 0);
    NodeCore core = core(boot, SNAPSHOT_AT_ONCE);
    Wal wal = boot.wal();
    Deque<Output> outputs = new ArrayDeque<>(core.step(new Input.Tick(), NOW));
    while (!outputs.isEmpty()) {
      Output output = outputs.remove();
      if (output instanceof Output.Persist persist) {
        wal.append(persist.records().stream().map(LogRecordCodec::encode).toList());
        wal.mark(persist.ticket());
        outputs.addAll(core.step(new Input.Durable(persist.ticket()), NOW));
      } else if (output instanceof Output.DropLog drop) {
        wal.dropBefore(drop.beforeTicket());
      }
    }
  }

  /** Ballots, slots and the hash are those that the old program recovers from this log. */
  private void assertWhole(CrashDisk disk) throws StartException {
    NodeCore core =
        core(NodeRecovery.recover(config, Policies.CORRECT, disk, 0), Retention.DEFAULT);
    core.step(new Input.Tick(), NOW);

    assertThat(core.status().problem()).isEmpty();
    List<GroupStatus> groups = core.status().groups();
    assertThat(groups.stream().map(each -> each.promised() + " up to " + each.accepted()))
        .containsExactly("2.n2 up to 8", "2.n2 up to 12");
    assertThat(groups.get(1).stateHash()).isEqualTo(0xde5b7eb4fecbc1a4L);
    assertThat(read(core, "{shop}stock")).contains("41");
    assertThat(read(core, "colour")).contains("\"grün\"");
    assertThat(read(core, "named")).contains("2");
    assertThat(read(core, "gone")).isEmpty();
  }

  private static Optional<String> read(NodeCore core, String key) {
    Request request = new Request(Command.of(new Op.Read(key)), ReadMode.LOCAL);
    for (Output each : core.step(new Input.Submit(1, request, 1), NOW)) {
      if (each instanceof Output.Answer answer) {
        return ((Outcome.Ok) answer.outcome()).value();
      }
    }
    throw new AssertionError("no answer to a read of " + key);
  }

  private NodeCore core(NodeRecovery boot, Retention retention) {
    NodeSettings settings =
        new NodeSettings(
            config.node(),
            boot.wal().incarnation(),
            config.members(),
            config.founders(),
            config.partitions(),
            config.replicas(),
            config.virtualNodes(),
            Timing.DEFAULT,
            retention,
            ReadSettings.DEFAULT,
            Optional.empty(),
            boot.hasTags(),
            false);
    return new NodeCore(settings, boot.state(), random, 0);
  }
}
