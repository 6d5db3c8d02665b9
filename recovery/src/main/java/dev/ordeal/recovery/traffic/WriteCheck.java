package dev.ordeal.recovery.traffic;

import dev.ordeal.recovery.ItemLedger;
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
 * write shows for users who have sent it before the fault, and for all who have sent it afterwards.
 * So a record that expires, a list with a limit and a queue with a backlog are not blamed.
 */
final class WriteCheck {
  private static final long SECOND = 1_000_000_000L;

  /** Most writes that are only late have arrived by then. */
  private static final long SUSPICIOUS_NANOS = 15 * SECOND;

  private static final long BRIEF_NANOS = 5 * SECOND;

  /** Fewer users could all have the same value by chance. */
  private static final int LEAST_LATER = 3;

  private static final int MOST_LATER = 18;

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
  private final Map<ReadBack, List<Receipt>> earlier;
  private final Users users;
  private final Client client;
  private final boolean allowsDoubles;
  private final long beganNanos;
  private final ItemLedger ledger = new ItemLedger();
  private final Map<ReadBack, List<Receipt>> later = new HashMap<>();

  /** The first and the last look of each user. */
  private final Map<Receipt, List<Look>> looks = new HashMap<>();

  private final Set<ReadBack> withoutUsual = new HashSet<>();
  private final Set<ReadBack> withUnread = new HashSet<>();
  private boolean isSuspected;

  /**
   * Prepares the check.
   *
   * @param earlier two users of each kind who have written before the fault
   */
  WriteCheck(
      List<Receipt> receipts,
      Map<ReadBack, List<Receipt>> earlier,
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
  }

  /** Returns the kinds whose earlier users no longer see their writes. */
  Set<ReadBack> withoutUsual() {
    return withoutUsual;
  }

  Stream<Receipt> laterUsers() {
    return later.values().stream().flatMap(List::stream);
  }

  /** Looks without a wait, and gives up soon if the reads hang. */
  WriteCount lookOnce() {
    byKind(ledger.missing())
        .forEach((kind, ids) -> {
          if (client.now() - beganNanos < BRIEF_NANOS) {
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
          if (!isSuspected && client.now() - beganNanos >= SUSPICIOUS_NANOS && count().isLoss()) {
            isSuspected = true;
            suspected.accept(count());
          }
          byKind(ledger.missing()).keySet().forEach(this::addLaterUsers);
        });
    return count();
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
    return ReadBack.usual(earlier.get(kind), client);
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
    if (usual.isEmpty()) {
      withoutUsual.add(kind);
      ids.forEach(this::giveUp);
      return;
    }
    List<Receipt> others = later.getOrDefault(kind, List.of());
    List<Look> ofLater = others.stream().flatMap(each -> look(each, usual.get()).stream()).toList();
    for (int id : ids) {
      Optional<Look> look = look(receipts.get(id), usual.get());
      switch (look.map(each -> each.effect().kind()).orElse(Effect.Kind.OTHER)) {
        case ONCE -> ledger.found(id, 1);
        case TWICE -> ledger.found(id, allowsDoubles || isDoubled(kind, receipts.get(id)) ? 2 : 1);
        case OTHER -> giveUp(id);
        case MISSING -> missed(id, look.orElseThrow(), usual.get(), ofLater);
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
      giveUp(id);
      return;
    }
    Order.Field field = look.effect().field();
    boolean doOthersShow =
        ofLater.size() >= LEAST_LATER
            && ofLater.stream()
                .allMatch(each -> each.seen().value(field).equals(usual.value(field)));
    ledger.lookedUp(
        List.of(id), Optional.of("later writes do not show either").filter(any -> !doOthersShow));
  }

  private void giveUp(int id) {
    ledger.forget(id);
    withUnread.add(receipts.get(id).kind());
  }

  private WriteCount count() {
    ItemLedger.Count count =
        ledger.count(
            allowsDoubles ? OptionalInt.empty() : OptionalInt.of(1), client.now() - beganNanos);
    Set<ReadBack> doubtful = new HashSet<>(withUnread);
    doubtful.addAll(byKind(ledger.missing()).keySet());
    // The same write may be read back in several ways, and one is enough.
    List<String> unread =
        receipts.stream()
            .map(Receipt::kind)
            .collect(
                Collectors.toMap(
                    kind -> kind.write().name().name(),
                    doubtful::contains,
                    Boolean::logicalAnd,
                    TreeMap::new))
            .entrySet()
            .stream()
            .filter(Map.Entry::getValue)
            .map(Map.Entry::getKey)
            .toList();
    return new WriteCount(
        count,
        receipts.size(),
        unread,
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
        write.step().name().name(),
        "got " + write.answer().orElseThrow().status(),
        fromNanos,
        fromNanos + write.nanos(),
        /* isWrong= */ false);
  }
}
