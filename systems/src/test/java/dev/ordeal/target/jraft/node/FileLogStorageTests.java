package dev.ordeal.target.jraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the log of a node holds, before and after a restart. */
class FileLogStorageTests {
  @TempDir private Path directory;

  private ConfigurationManager configurations;
  private FileLogStorage log;

  @BeforeEach
  void open() {
    configurations = new ConfigurationManager();
    LogStorageOptions options = new LogStorageOptions();
    options.setConfigurationManager(configurations);
    options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
    log = new FileLogStorage(directory.resolve("log"), false);
    assertThat(log.init(options)).isTrue();
  }

  private static LogEntry entry(long index, long term) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    entry.setId(new LogId(index, term));
    entry.setData(ByteBuffer.wrap(("write x " + term).getBytes(UTF_8)));
    return entry;
  }

  private Map<Long, Long> terms() {
    TreeMap<Long, Long> terms = new TreeMap<>();
    for (long index = 0; index < 100; index++) {
      LogEntry entry = log.getEntry(index);
      if (entry != null) {
        assertThat(entry.getId().getIndex()).isEqualTo(index);
        terms.put(index, entry.getId().getTerm());
      }
    }
    return terms;
  }

  @Test
  void a_new_log_is_empty_and_begins_at_one() {
    assertThat(log.getFirstLogIndex()).isEqualTo(1);
    assertThat(log.getLastLogIndex()).isZero();
    assertThat(log.getEntry(1)).isNull();
  }

  @Test
  void it_holds_what_was_added_and_not_cut_off() {
    Random random = new Random(1);
    TreeMap<Long, Long> expected = new TreeMap<>();
    long first = 1;
    for (int i = 0; i < 200; i++) {
      long last = expected.isEmpty() ? first - 1 : expected.lastKey();
      long at = first + random.nextInt((int) (last - first) + 2);
      switch (random.nextInt(5)) {
        case 0 -> {
          assertThat(log.truncatePrefix(at)).isTrue();
          expected.headMap(at, false).clear();
          first = at;
        }
        case 1 -> {
          assertThat(log.truncateSuffix(at)).isTrue();
          expected.tailMap(at, false).clear();
        }
        case 2 -> open();
        default -> {
          if (last < 90) {
            assertThat(log.appendEntries(List.of(entry(last + 1, i), entry(last + 2, i))))
                .isEqualTo(2);
            expected.put(last + 1, (long) i);
            expected.put(last + 2, (long) i);
          }
        }
      }
      assertThat(terms()).isEqualTo(expected);
      assertThat(log.getFirstLogIndex()).isEqualTo(first);
      assertThat(log.getLastLogIndex()).isEqualTo(expected.isEmpty() ? 0 : expected.lastKey());
    }
  }

  @Test
  void after_a_snapshot_it_begins_with_an_entry_without_a_term() {
    log.appendEntries(List.of(entry(1, 1), entry(2, 1)));

    assertThat(log.reset(7)).isTrue();
    open();

    assertThat(log.getFirstLogIndex()).isEqualTo(7);
    assertThat(log.getEntry(7).getId()).isEqualTo(new LogId(7, 0));
    assertThat(terms()).hasSize(1);
  }

  @Test
  void a_restarted_node_knows_the_members() {
    LogEntry members = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
    members.setId(new LogId(1, 1));
    members.setPeers(List.of(new PeerId("n1", 7000), new PeerId("n2", 7000)));
    assertThat(log.appendEntry(members)).isTrue();

    open();

    assertThat(configurations.getLastConfiguration().getConf().getPeers())
        .isEqualTo(members.getPeers());
  }
}
