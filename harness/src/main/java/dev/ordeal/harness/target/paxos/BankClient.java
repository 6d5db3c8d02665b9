package dev.ordeal.harness.target.paxos;

import dev.ordeal.history.Call;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.BankWorkload;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Transfers money as many programs do: it reads both balances, computes the new ones, and writes
 * them if both accounts still have the same version. Each account is a key.
 *
 * @param store executes transactions
 */
record BankClient(Client store) implements Client {
  static final String WORKLOAD = "bank";
  static final String TRANSFER = "transfer";

  /** The balance of an account, and its version, 0 if it was never written. */
  private record Account(long balance, long version) {
    static Account of(List<?> read) {
      return read.get(2) == null
          ? new Account(BankWorkload.BALANCE, 0)
          : new Account((Long) read.get(2), (Long) read.get(3));
    }
  }

  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    boolean isTransfer = operation.f().equals(TRANSFER);
    List<?> accounts =
        isTransfer ? ((List<?>) operation.value()).subList(0, 2) : BankWorkload.ACCOUNTS;
    List<Object> reads = new ArrayList<>();
    accounts.forEach(each -> reads.add(Arrays.asList("r", each, null)));
    return store
        .invoke(new Operation("txn", operation.key(), reads))
        .thenCompose(read -> {
          if (read.type() != EventType.OK) {
            // A read changes nothing, so the operation surely had no effect.
            return fail(operation, "the read before failed: " + read.error());
          }
          Map<String, Account> found = new TreeMap<>();
          for (Object each : (List<?>) read.value()) {
            found.put((String) ((List<?>) each).get(1), Account.of((List<?>) each));
          }
          return isTransfer ? transfer(operation, found) : balances(found);
        });
  }

  private static CompletionStage<Completion> balances(Map<String, Account> accounts) {
    Map<String, Object> balances = new TreeMap<>();
    accounts.forEach((name, account) -> balances.put(name, account.balance()));
    return CompletableFuture.completedFuture(Completion.ok(balances));
  }

  private CompletionStage<Completion> transfer(Operation operation, Map<String, Account> accounts) {
    List<?> transfer = (List<?>) operation.value();
    long amount = (Long) transfer.get(2);
    Account from = accounts.get((String) transfer.get(0));
    Account to = accounts.get((String) transfer.get(1));
    if (from.balance() < amount) {
      return fail(operation, Call.REFUSED + "insufficient funds: " + from.balance());
    }
    List<Object> writes =
        List.of(
            List.of("w", transfer.get(0), from.balance() - amount, from.version()),
            List.of("w", transfer.get(1), to.balance() + amount, to.version()));
    return store
        .invoke(new Operation("txn", operation.key(), writes))
        .thenApply(written ->
            written.type() == EventType.OK
                ? Completion.ok(operation.value())
                : new Completion(written.type(), operation.value(), written.error()));
  }

  private static CompletionStage<Completion> fail(Operation operation, String reason) {
    return CompletableFuture.completedFuture(Completion.fail(operation.value(), reason));
  }

  @Override
  public void close() {
    store.close();
  }
}
