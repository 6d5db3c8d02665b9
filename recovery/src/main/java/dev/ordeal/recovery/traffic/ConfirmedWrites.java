package dev.ordeal.recovery.traffic;

import dev.ordeal.recovery.WriteCount;
import dev.ordeal.recovery.flows.Client;
import dev.ordeal.recovery.flows.Fit;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.FlowRun;
import dev.ordeal.recovery.flows.ReadBack;
import dev.ordeal.recovery.flows.ReadBack.Receipt;
import dev.ordeal.recovery.flows.Users;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Chooses the writes that users send around a fault, and keeps a receipt for each that is
 * confirmed. The users' requests may be heard in any thread.
 */
public final class ConfirmedWrites {
  private static final long SECOND = 1_000_000_000L;
  private static final int MOST = 1_000;

  /**
   * The most records kept for reading back if the tests delete their own. More could break them.
   */
  private static final int MOST_UNDELETED = 16;

  /** After this long, a further kind of write gets its earlier users only at the next fault. */
  private static final long PREPARATION_NANOS = 10 * SECOND;

  private final List<ReadBack> kinds;
  private final Users users;
  private final Client client;

  private final Map<ReadBack, WriteCheck.Earlier> earlier = new LinkedHashMap<>();
  private final Map<FlowRun, Receipt> receipts = new LinkedHashMap<>();
  private List<ReadBack> sent = List.of();
  private int undeleted;
  private int turn;

  ConfirmedWrites(List<ReadBack> kinds, Users users, Client client) {
    this.kinds = kinds;
    this.users = users;
    this.client = client;
  }

  /**
   * Begins to keep receipts, unless it does already. It waits for some writes without a fault.
   *
   * @param services those that will get the fault. Writes that reach them are sent more often
   */
  public void begin(List<String> services) {
    if (isKeeping()) {
      return;
    }
    long untilNanos = client.now() + PREPARATION_NANOS;
    for (ReadBack kind : kinds) {
      if (!earlier.containsKey(kind) && client.now() < untilNanos) {
        List<Receipt> two =
            Stream.generate(() -> kind.write(users, client))
                .limit(3)
                .flatMap(Optional::stream)
                .limit(2)
                .toList();
        if (two.size() == 2) {
          ReadBack.usual(two, client)
              .ifPresentOrElse(
                  seen -> earlier.put(kind, new WriteCheck.Earlier(two, seen)),
                  () -> two.forEach(each -> each.cleanUp(users, client)));
        }
      }
    }
    Stream<ReadBack> aimed =
        earlier.keySet().stream()
            .filter(kind ->
                kind.write().route().reached().stream()
                    .anyMatch(all -> !Collections.disjoint(all, services)));
    send(
        Stream.concat(aimed.flatMap(kind -> Stream.of(kind, kind)), earlier.keySet().stream())
            .toList());
  }

  private synchronized boolean isKeeping() {
    return !sent.isEmpty();
  }

  private synchronized void send(List<ReadBack> next) {
    sent = next;
    receipts.clear();
    undeleted = 0;
  }

  /** Returns the flow of a further user whose write is to be read back. */
  synchronized Optional<Flow> nextFlow() {
    return isKeeping() && receipts.size() < MOST
        ? Optional.of(sent.get(Math.floorMod(turn++, sent.size())).flow())
        : Optional.empty();
  }

  /** Hears that a user has ended a step, and returns whether it may take the next. */
  synchronized boolean heard(FlowRun user) {
    sent.stream()
        .filter(kind -> kind.flow().equals(user.flow()))
        .findFirst()
        .flatMap(kind -> kind.receiptOf(user))
        .ifPresent(confirmed -> receipts.put(user, confirmed));
    Receipt receipt = receipts.get(user);
    if (receipt == null || user.next().filter(receipt.kind()::isAfterReads).isEmpty()) {
      return true;
    }
    boolean wasUsual = user.taken().stream().allMatch(each -> each.fit() == Fit.USUAL);
    return isKeeping()
        && wasUsual
        && ++undeleted > MOST_UNDELETED
        && receipts.remove(user, receipt);
  }

  /**
   * The receipts stay until the next fault, so that their users do not go on to delete the records.
   */
  private synchronized List<Receipt> stopKeeping() {
    List<Receipt> all = receipts();
    sent = List.of();
    return all;
  }

  private synchronized List<Receipt> receipts() {
    return isKeeping() ? List.copyOf(receipts.values()) : List.of();
  }

  /** Looks once, while the stack may still be broken. Only a write that is done twice can show. */
  Optional<WriteCount> findDoubles() {
    WriteCheck check =
        new WriteCheck(receipts(), earlier, users, client, /* allowsDoubles= */ false);
    return Optional.of(check.lookOnce()).filter(seen -> !seen.count().doubled().isEmpty());
  }

  /**
   * Reads each confirmed write back, and begins anew.
   *
   * @param limit how long a write may take to show
   * @param suspected hears once that some seem to be lost
   */
  Optional<WriteCount> count(
      Duration limit, boolean allowsDoubles, Consumer<WriteCount> suspected) {
    List<Receipt> all = stopKeeping();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Set<String> unsent = new TreeSet<>();
    kinds.forEach(kind -> unsent.add(kind.write().name().name()));
    earlier.keySet().forEach(kind -> unsent.remove(kind.write().name().name()));
    WriteCheck check = new WriteCheck(all, earlier, users, client, allowsDoubles);
    WriteCount count = check.await(limit, suspected);
    earlier.keySet().removeAll(check.outdated());
    if (count.count().wrong().isEmpty()) {
      Stream.concat(all.stream(), check.laterUsers()).forEach(each -> each.cleanUp(users, client));
    }
    return Optional.of(count.withUnread(unsent));
  }
}
