package dev.ordeal.recovery.traffic;

import dev.ordeal.recovery.ItemLedger;
import dev.ordeal.recovery.WriteCount;
import dev.ordeal.recovery.flows.Client;
import dev.ordeal.recovery.flows.Effect;
import dev.ordeal.recovery.flows.FlowRun;
import dev.ordeal.recovery.flows.ReadBack;
import dev.ordeal.recovery.flows.ReadBack.Receipt;
import dev.ordeal.recovery.flows.Snapshot;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.recovery.overlaps.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads back the writes that were confirmed around one fault. A write is lost only if the same
 * write shows for users who have sent it before the fault. Users who send it afterwards must all
 * see it too, or else all miss it to the end. So a record that expires, a list with a limit and a
 * queue with a backlog are not blamed.
 */
final class WriteCheck {
  private static final long SECOND = 1_000_000_000L;

  /** Most writes that are only late have arrived by then. */
  private static final long SUSPICIOUS_NANOS = 15 * SECOND;

  private static final long BRIEF_NANOS = 5 * SECOND;

  /** Fewer users could all have the same value by chance. */
  private static final int LEAST_LATER = 3;

  private static final int MOST_LATER = 18;

  private static final String READS_FAIL = "cannot be read back, since its reads fail";

  /**
   * The baseline for a kind of write: two users who sent it before the fault.
   *
   * @param atFirst the values that both users read right after writing
   */
  record Earlier(List<Receipt> two, Snapshot atFirst) {}

  /** What a user has read. */
  private record Look(Snapshot seen, Effect effect, long beganNanos, long endedNanos) {
    WriteCount.Request request() {
      return new WriteCount.Request(
          effect.field().request().name(),
          effect.words(),
          beganNanos,
          endedNanos,
          effect.kind() != Effect.Kind.ONCE);
    }
  }

  private final List<Receipt> receipts;
  private final Map<ReadBack, Earlier> earlier;
  private final Users users;
  private final Client client;
  private final boolean allowsDoubles;
  private final long beganNanos;
  private final ItemLedger ledger = new ItemLedger();
  private final Map<ReadBack, List<Receipt>> later = new HashMap<>();

  /** The first and the last look of each user. */
  private final Map<Receipt, List<Look>> looks = new HashMap<>();

  /** The kinds whose reads can show no write at present, such as those of a full list. */
  private final Set<ReadBack> blind = new HashSet<>();

  /** The writes that are neither usual nor missing. */
  private final Set<Integer> unclear = new HashSet<>();

  /**
   * The writes that a stalled worker has left undone. Their effect was immediate before the fault,
   * and no later write has it either.
   */
  private final Set<Integer> stalled = new HashSet<>();

  private boolean isSuspected;
  private boolean haveReadsFailed;

  WriteCheck(
      List<Receipt> receipts,
      Map<ReadBack, Earlier> earlier,
      Users users,
      Client client,
      boolean allowsDoubles) {
    this.receipts = receipts;
    this.earlier = earlier;
    this.users = users;
    this.client = client;
    this.allowsDoubles = allowsDoubles;
    beganNanos = client.now();
    for (int id = 0; id < receipts.size(); id++) {
      ledger.written(id);
      ledger.accepted(id, receipts.get(id).write().request().last().beganNanos());
    }
    doubt(ledger.missing(), "has not been read yet");
  }

  /** Returns the kinds whose earlier users have grown too old for a comparison. */
  Set<ReadBack> outdated() {
    Set<ReadBack> kinds = new HashSet<>(blind);
    kinds.addAll(byKind(ledger.missing()).keySet());
    return kinds;
  }

  Stream<Receipt> laterUsers() {
    return later.values().stream().flatMap(List::stream);
  }

  /** Looks without a wait, and gives up soon if the reads hang. */
  WriteCount lookOnce() {
    byKind(ledger.missing())
        .forEach((kind, ids) -> {
          if (!haveReadsFailed || client.now() - beganNanos < BRIEF_NANOS) {
            look(kind, ids);
          }
        });
    return count();
  }

  /** Looks until each write has shown, or the rest is overdue. */
  WriteCount await(Duration limit, Consumer<WriteCount> suspected) {
    ledger.await(
        limit,
        2 * SECOND,
        client::now,
        client::pause,
        missing -> {
          byKind(missing).forEach(this::look);
          if (!isSuspected && client.now() - beganNanos >= SUSPICIOUS_NANOS) {
            Optional<WriteCount> loss = Optional.of(count()).filter(WriteCount::isLoss);
            isSuspected = loss.isPresent();
            loss.ifPresent(suspected);
          }
          byKind(ledger.missing()).keySet().forEach(this::addLaterUsers);
        });
    ledger.lookedUp(List.copyOf(stalled), Optional.empty());
    return count();
  }

  /** Leaves the fate of some writes open, until a later look decides it. */
  private void doubt(List<Integer> ids, String why) {
    for (int id : ids) {
      ledger.lookedUp(
          List.of(id), Optional.of("A confirmed %s %s".formatted(nameOf(receipts.get(id)), why)));
    }
  }

  private Map<ReadBack, List<Integer>> byKind(List<Integer> ids) {
    return ids.stream()
        .collect(
            Collectors.groupingBy(
                id -> receipts.get(id).kind(), LinkedHashMap::new, Collectors.toList()));
  }

  private void addLaterUsers(ReadBack kind) {
    List<Receipt> all = later.computeIfAbsent(kind, any -> new ArrayList<>());
    for (int left = LEAST_LATER; left > 0 && all.size() < MOST_LATER; left--) {
      kind.write(users, client).ifPresent(all::add);
    }
  }

  private Optional<Snapshot> usual(ReadBack kind) {
    List<Receipt> two = earlier.get(kind).two();
    return ReadBack.usual(two, client).or(() -> ReadBack.usual(two, client));
  }

  private Optional<Look> look(Receipt receipt, Snapshot usual) {
    long fromNanos = client.now();
    Optional<Look> look =
        receipt
            .read(client)
            .map(seen ->
                new Look(seen, receipt.kind().effectIn(seen, usual), fromNanos, client.now()));
    look.ifPresent(
        last -> looks.merge(receipt, List.of(last), (old, _) -> List.of(old.getFirst(), last)));
    return look;
  }

  private void look(ReadBack kind, List<Integer> ids) {
    Optional<Snapshot> usual = usual(kind);
    if (usual.isEmpty()
        && earlier.get(kind).two().stream().anyMatch(each -> each.read(client).isEmpty())) {
      haveReadsFailed = true;
      doubt(ids.stream().filter(id -> !looks.containsKey(receipts.get(id))).toList(), READS_FAIL);
      return;
    }
    if (usual.isEmpty()) {
      blind.add(kind);
      ids.stream().filter(id -> looks.containsKey(receipts.get(id))).forEach(unclear::add);
      ids.forEach(ledger::forget);
      return;
    }
    List<Receipt> others = later.getOrDefault(kind, List.of());
    List<Look> ofLater = others.stream().flatMap(each -> look(each, usual.get()).stream()).toList();
    for (int id : ids) {
      Optional<Look> look = look(receipts.get(id), usual.get());
      // A read that fails once does not undo what the earlier ones have shown.
      if (look.isEmpty()) {
        if (!looks.containsKey(receipts.get(id))) {
          doubt(List.of(id), READS_FAIL);
        }
        continue;
      }
      switch (look.get().effect().kind()) {
        case ONCE -> ledger.found(id, 1);
        case TWICE -> ledger.found(id, allowsDoubles || isDoubled(kind, receipts.get(id)) ? 2 : 1);
        case OTHER -> {
          unclear.add(id);
          ledger.forget(id);
        }
        case MISSING -> missed(id, look.get(), usual.get(), ofLater);
      }
    }
  }

  /** A number that all users share may have moved between two reads. */
  private boolean isDoubled(ReadBack kind, Receipt receipt) {
    return usual(kind)
        .flatMap(again -> look(receipt, again))
        .filter(each -> each.effect().kind() == Effect.Kind.TWICE)
        .isPresent();
  }

  private void missed(int id, Look look, Snapshot usual, List<Look> ofLater) {
    Receipt receipt = receipts.get(id);
    Look first = looks.get(receipt).getFirst();
    if (!ofLater.isEmpty()
        && receipt.kind().mayBeOnOtherPage(look.effect(), first.seen(), ofLater.getLast().seen())) {
      blind.add(receipt.kind());
      ledger.forget(id);
      return;
    }
    Order.Field field = look.effect().field();
    long showing =
        ofLater.stream()
            .filter(each -> each.seen().value(field).equals(usual.value(field)))
            .count();
    boolean hasControl = ofLater.size() >= LEAST_LATER;
    stalled.remove(id);
    if (hasControl
        && showing == 0
        && earlier.get(receipt.kind()).atFirst().value(field).equals(usual.value(field))) {
      stalled.add(id);
    }
    if (hasControl && showing == ofLater.size()) {
      ledger.lookedUp(List.of(id), Optional.empty());
    } else {
      doubt(List.of(id), "is missing, but later writes without a fault do not all show either");
    }
  }

  /**
   * Names the writes that could not all be read back. A read that cannot show a write, such as a
   * full list, is ignored if another read covers the same write.
   */
  private List<String> unread() {
    Map<String, Boolean> isUnread = new TreeMap<>();
    receipts.forEach(
        each -> isUnread.merge(nameOf(each), blind.contains(each.kind()), Boolean::logicalAnd));
    Stream.concat(unclear.stream(), ledger.missing().stream())
        .forEach(id -> isUnread.put(nameOf(receipts.get(id)), true));
    return isUnread.keySet().stream().filter(isUnread::get).toList();
  }

  private static String nameOf(Receipt receipt) {
    return receipt.kind().write().name().name();
  }

  private WriteCount count() {
    ItemLedger.Count count =
        ledger.count(
            allowsDoubles ? OptionalInt.empty() : OptionalInt.of(1), client.now() - beganNanos);
    return new WriteCount(
        count,
        receipts.size(),
        unread(),
        count.wrong().stream().findFirst().map(id -> example(receipts.get(id))).orElse(List.of()));
  }

  private List<List<WriteCount.Request>> example(Receipt wrong) {
    Stream<List<WriteCount.Request>> other =
        later.getOrDefault(wrong.kind(), List.of()).stream()
            .filter(looks::containsKey)
            .limit(1)
            .map(each -> List.of(writeOf(each), looks.get(each).getLast().request()));
    return Stream.concat(
            Stream.of(
                Stream.concat(
                        Stream.of(writeOf(wrong)), looks.get(wrong).stream().map(Look::request))
                    .toList()),
            other)
        .toList();
  }

  private static WriteCount.Request writeOf(Receipt receipt) {
    FlowRun.Taken write = receipt.write();
    long fromNanos = write.request().last().beganNanos();
    return new WriteCount.Request(
        nameOf(receipt),
        "got " + write.answer().orElseThrow().status(),
        fromNanos,
        fromNanos + write.nanos(),
        /* isWrong= */ false);
  }
}
