package dev.ordeal.node.trace;

import dev.ordeal.node.paxos.AcceptedEntry;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.Entry;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.store.Change;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Configuration;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.RequestId;
import dev.ordeal.node.store.StoreImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts log records to and from the JSON objects of a trace. */
final class RecordJson {
  private static final String PROMISED = "promised";
  private static final String ACCEPTED = "accepted";
  private static final String LEARNED = "learned";
  private static final String CHOSEN = "chosen";
  private static final String SNAPSHOT = "snapshot";
  private static final String PART = "part";
  private static final String DISK = "disk";
  private static final String MEMBERS = "members";
  private static final String EVENTUAL = "eventual";
  private static final String DELETED = "deleted";
  private static final String VERSIONS = "versions";
  private static final String STEPS = "steps";
  private static final String VALUE = "value";

  private static final StoreImage.Part NO_DATA = new StoreImage.Part(List.of(), List.of(), false);

  private RecordJson() {}

  static Map<String, Object> write(LogRecord record) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("group", record.group());
    switch (record.kind()) {
      case PROMISED -> json.put(PROMISED, ballot(((LogRecord.Promised) record).ballot()));
      case ACCEPTED -> {
        LogRecord.Accepted accepted = (LogRecord.Accepted) record;
        json.put(ACCEPTED, accepted.slot());
        json.put("ballot", ballot(accepted.ballot()));
        writeEntry(json, accepted.entry());
      }
      case LEARNED -> {
        LogRecord.Learned learned = (LogRecord.Learned) record;
        json.put(LEARNED, learned.slot());
        writeEntry(json, learned.entry());
      }
      case CHOSEN -> json.put(CHOSEN, ((LogRecord.Chosen) record).upTo());
      case SNAPSHOT -> writeSnapshot(json, (LogRecord.Snapshot) record);
      case SNAPSHOT_PART -> {
        json.put(PART, ((LogRecord.SnapshotPart) record).part());
        json.put("slot", ((LogRecord.SnapshotPart) record).slot());
      }
      case DISKS -> writeDisks(json, (LogRecord.Disks) record);
      case EVENTUAL -> json.put(EVENTUAL, true);
      case DELETED -> json.put(DELETED, true);
    }
    return json;
  }

  /** A record as a trace keeps it: without the data of snapshots and of keys without consensus. */
  static LogRecord traced(LogRecord record) {
    if (record instanceof LogRecord.Eventual) {
      return new LogRecord.Eventual(0, List.of());
    }
    return record instanceof LogRecord.SnapshotPart part
        ? new LogRecord.SnapshotPart(part.group(), part.slot(), part.part(), NO_DATA)
        : record;
  }

  private static void writeSnapshot(Map<String, Object> json, LogRecord.Snapshot snapshot) {
    json.put(SNAPSHOT, snapshot.slot());
    json.put("state", Long.toHexString(snapshot.hash()));
    if (!snapshot.configuration().equals(Configuration.FIRST)) {
      json.put("epoch", snapshot.configuration().epoch());
      json.put(MEMBERS, snapshot.configuration().members());
    }
    json.put("parts", snapshot.parts());
    json.put("ballot", ballot(snapshot.promised()));
    List<Object> open = new ArrayList<>();
    for (AcceptedEntry each : snapshot.open()) {
      open.add(
          write(
              new LogRecord.Accepted(snapshot.group(), each.slot(), each.ballot(), each.entry())));
    }
    json.put("open", open);
  }

  private static LogRecord readSnapshot(int group, TraceLine json) {
    List<AcceptedEntry> open = new ArrayList<>();
    for (TraceLine each : json.lines("open")) {
      open.add(new AcceptedEntry(each.count(ACCEPTED), each.ballot("ballot"), readEntry(each)));
    }
    return new LogRecord.Snapshot(
        group,
        json.count(SNAPSHOT),
        json.hex("state"),
        json.has("epoch")
            ? new Configuration(json.number("epoch"), json.texts(MEMBERS))
            : Configuration.FIRST,
        json.number("parts"),
        json.ballot("ballot"),
        open);
  }

  private static void writeDisks(Map<String, Object> json, LogRecord.Disks disks) {
    json.put(DISK, Long.toHexString(disks.own()));
    json.put("admitted", disks.admitted());
    Map<String, Object> known = new LinkedHashMap<>();
    disks.known().forEach(each -> known.put(each.node(), Long.toHexString(each.disk())));
    json.put("known", known);
    json.put("founders", disks.founders());
    if (!disks.forgotten().isEmpty()) {
      json.put("forgotten", disks.forgotten());
    }
  }

  private static LogRecord readDisks(TraceLine json) {
    List<LogRecord.KnownDisk> known = new ArrayList<>();
    TraceLine byNode = json.object("known");
    for (Object each : byNode.fields().keySet()) {
      String node = each.toString();
      known.add(new LogRecord.KnownDisk(node, byNode.hex(node)));
    }
    return new LogRecord.Disks(
        json.hex(DISK),
        json.flag("admitted"),
        known,
        json.has("forgotten") ? json.numbers("forgotten") : List.of(),
        json.texts("founders"));
  }

  static LogRecord read(TraceLine json) {
    int group = json.number("group");
    if (json.has(SNAPSHOT)) {
      return readSnapshot(group, json);
    }
    if (json.has(PART)) {
      return new LogRecord.SnapshotPart(group, json.count("slot"), json.number(PART), NO_DATA);
    }
    if (json.has(EVENTUAL)) {
      return new LogRecord.Eventual(0, List.of());
    }
    if (json.has(DISK)) {
      return readDisks(json);
    }
    if (json.has(DELETED)) {
      return new LogRecord.Deleted(group);
    }
    if (json.has(ACCEPTED)) {
      return new LogRecord.Accepted(
          group, json.count(ACCEPTED), json.ballot("ballot"), readEntry(json));
    }
    if (json.has(LEARNED)) {
      return new LogRecord.Learned(group, json.count(LEARNED), readEntry(json));
    }
    return json.has(CHOSEN)
        ? new LogRecord.Chosen(group, json.count(CHOSEN))
        : new LogRecord.Promised(group, json.ballot(PROMISED));
  }

  /** Writes a ballot as {@code round.node}. */
  static String ballot(Ballot ballot) {
    return ballot.toString();
  }

  /** Writes the fields of an entry; a no-op has none. */
  private static void writeEntry(Map<String, Object> json, Entry entry) {
    if (entry instanceof Entry.Configure next) {
      json.put(MEMBERS, next.members());
    }
    if (entry.kind() == Entry.Kind.BEGIN_VERSIONS) {
      json.put(VERSIONS, true);
    }
    if (entry instanceof Entry.Apply apply) {
      writeOp(json, apply.command().op());
      apply
          .command()
          .id()
          .ifPresent(id -> {
            json.put("client", id.client());
            json.put("request", id.number());
          });
    }
  }

  private static void writeOp(Map<String, Object> json, Op op) {
    json.put("op", op.kind().name());
    if (op instanceof Op.Transaction transaction) {
      json.put(STEPS, transaction.steps().stream().map(RecordJson::step).toList());
      return;
    }
    json.put("key", op.key());
    if (op instanceof Op.Write write) {
      json.put(VALUE, write.value());
    } else if (op instanceof Op.Cas cas) {
      cas.expected().ifPresent(expected -> json.put("expected", expected));
      json.put(VALUE, cas.value());
    } else if (op instanceof Op.Update update) {
      json.put("change", update.change().name());
      json.put(VALUE, update.argument());
    } else if (op instanceof Op.CasVersion cas) {
      json.put("version", cas.version());
      cas.value().ifPresent(value -> json.put(VALUE, value));
    }
  }

  private static Map<String, Object> step(Op op) {
    Map<String, Object> json = new LinkedHashMap<>();
    writeOp(json, op);
    return json;
  }

  private static Entry readEntry(TraceLine json) {
    if (json.has(VERSIONS)) {
      return new Entry.BeginVersions();
    }
    if (json.has(MEMBERS)) {
      return new Entry.Configure(json.texts(MEMBERS));
    }
    if (!json.has("op")) {
      return new Entry.Noop();
    }
    Optional<RequestId> id =
        json.has("client")
            ? Optional.of(new RequestId(json.text("client"), json.count("request")))
            : Optional.empty();
    return new Entry.Apply(new Command(id, readOp(json)));
  }

  private static Op readOp(TraceLine json) {
    Op.Kind kind = Op.Kind.valueOf(json.text("op"));
    if (kind == Op.Kind.TRANSACTION) {
      return new Op.Transaction(json.lines(STEPS).stream().map(RecordJson::readOp).toList());
    }
    String key = json.text("key");
    return switch (kind) {
      case READ -> new Op.Read(key);
      case DELETE -> new Op.Delete(key);
      case WRITE -> new Op.Write(key, json.text(VALUE));
      case UPDATE -> new Op.Update(key, Change.valueOf(json.text("change")), json.text(VALUE));
      case CAS -> new Op.Cas(key, optional(json, "expected"), json.text(VALUE));
      case CAS_VERSION -> new Op.CasVersion(key, json.count("version"), optional(json, VALUE));
      case TRANSACTION -> throw new IllegalArgumentException("a transaction in another one");
    };
  }

  private static Optional<String> optional(TraceLine json, String name) {
    return json.has(name) ? Optional.of(json.text(name)) : Optional.empty();
  }
}
