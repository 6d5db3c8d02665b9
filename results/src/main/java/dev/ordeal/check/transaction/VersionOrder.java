package dev.ordeal.check.transaction;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Finds the order in which the versions of each key were written, as far as reads show it. The
 * longest read of a list shows it, and versions that the system reported show it for a register.
 * Otherwise a version of a register follows another one if its writer had read that one.
 */
final class VersionOrder {
  private static final int NONE = Transactions.NONE;

  private final Transactions transactions;
  private final WriteTable writes;
  private final Observations observations;
  private final ListReads lists;
  private final VersionChains versions = new VersionChains();

  /** The slot of each write's version, or none. */
  private final int[] slots;

  /** The slot of each key's initial state. */
  private final int[] initial;

  /**
   * The transaction that read each write and then wrote the key, or none. Null once all versions
   * are in order, to save memory.
   */
  private int[] successors;

  /** The same for the initial state of each key. */
  private final int[] firstSuccessors;

  /** The registers of which the system reported the order of versions. */
  private final BitSet told = new BitSet();

  private Contradiction lostUpdate;

  /**
   * Finds the order.
   *
   * @param lists the reads of lists, or null if keys are registers
   * @param reported the versions that the system reported
   * @param snapshots whether a transaction that read a version and wrote the key wrote the next one
   */
  VersionOrder(
      Transactions transactions,
      Observations observations,
      ListReads lists,
      ReportedVersions reported,
      boolean snapshots) {
    this.transactions = transactions;
    this.writes = transactions.writes();
    this.observations = observations;
    this.lists = lists;
    this.slots = WriteTable.empty(writes.size());
    this.initial = WriteTable.empty(transactions.keys());
    this.successors = WriteTable.empty(writes.size());
    this.firstSuccessors = WriteTable.empty(transactions.keys());
    if (snapshots) {
      findSuccessors();
    }
    List<IntList> unplaced = finalWrites();
    for (int key = 0; key < transactions.keys(); key++) {
      versions.beginChain(true);
      initial[key] = versions.add(key, NONE, NONE);
      if (lists != null) {
        addList(key);
      } else {
        addReported(key, reported.order(key, unplaced.get(key)));
      }
      follow(key, firstSuccessors[key]);
      if (lists != null && lists.length(key) > 0) {
        follow(key, successors[lists.append(key, lists.length(key) - 1)]);
      }
      versions.add(key, NONE, NONE);
      addOthers(key, unplaced.get(key));
    }
    successors = null;
  }

  /** Returns for each key the last write of each committed transaction. */
  private List<IntList> finalWrites() {
    List<IntList> found = new ArrayList<>();
    for (int key = 0; key < transactions.keys(); key++) {
      found.add(new IntList());
    }
    for (int write = 0; write < writes.size(); write++) {
      if (!writes.replaced(write) && observations.committed(writes.transaction(write))) {
        found.get(writes.key(write)).add(write);
      }
    }
    return found;
  }

  private void findSuccessors() {
    for (int read = 0; read < observations.size(); read++) {
      int reader = observations.reader(read);
      int key = observations.key(read);
      if (transactions.lastWrite(reader, key) != NONE) {
        int write = observations.write(read);
        int[] those = write == NONE ? firstSuccessors : successors;
        int at = write == NONE ? key : write;
        if (those[at] != NONE && those[at] != reader && lostUpdate == null) {
          lostUpdate =
              Contradiction.wrongRead(
                  Phenomenon.LOST_UPDATE,
                  key,
                  write == NONE ? null : writes.value(write),
                  those[at],
                  reader);
        }
        those[at] = reader;
      }
    }
  }

  private void addList(int key) {
    int reader = lists.longestReader(key);
    int last = NONE;
    for (int place = 0; place < lists.length(key); place++) {
      int append = lists.append(key, place);
      int writer = writes.transaction(append);
      if (writer != last) {
        versions.add(key, writer, reader);
        last = writer;
      }
      slots[append] = versions.slots() - 1;
    }
  }

  /** Adds all versions of a register in the order that the system reported, if it did. */
  private void addReported(int key, List<Integer> finalWrites) {
    if (finalWrites != null) {
      told.set(key);
      finalWrites.forEach(
          write -> slots[write] = versions.add(key, writes.transaction(write), NONE));
    }
  }

  /** Returns whether each version of a key came before the next one, whoever read it. */
  boolean ordered(int key) {
    return lists != null || told.get(key);
  }

  /** Adds the version of a transaction that read the last one, and then what follows from that. */
  private void follow(int key, int successor) {
    int next = successor;
    while (next != NONE) {
      int write = transactions.lastWrite(next, key);
      if (placed(write) != NONE) {
        return;
      }
      slots[write] = versions.add(key, next, NONE);
      next = successors[write];
    }
  }

  /**
   * Returns the slot of a write. It is that of an earlier write of the same transaction, if that
   * one has a slot.
   */
  private int placed(int write) {
    for (int each = write; each != NONE && slots[write] == NONE; each = writes.before(each)) {
      slots[write] = slots[each];
    }
    return slots[write];
  }

  /** Adds a chain for each version that is not known to follow another one. */
  private void addOthers(int key, IntList finalWrites) {
    for (boolean blind : new boolean[] {true, false}) {
      for (int i = 0; i < finalWrites.size(); i++) {
        int write = finalWrites.get(i);
        int writer = writes.transaction(write);
        if (placed(write) == NONE && !(blind && readsFirst(writer, key))) {
          versions.beginChain(false);
          follow(key, writer);
          versions.add(key, NONE, NONE);
        }
      }
    }
  }

  private boolean readsFirst(int transaction, int key) {
    if (!transactions.ok(transaction) || lists != null) {
      return false;
    }
    for (int at = transactions.first(transaction); ; at++) {
      if (transactions.keyAt(at) == key) {
        return transactions.writeAt(at) == NONE;
      }
    }
  }

  VersionChains versions() {
    return versions;
  }

  /** Returns two transactions that read the same version and both wrote the next, or null. */
  Contradiction lostUpdate() {
    return lostUpdate;
  }

  /** Returns the slot of the version that a transaction read. */
  int slotOfRead(int read) {
    int write = observations.write(read);
    return write == NONE ? initial[observations.key(read)] : slots[write];
  }

  /** Returns the slot of the version that a transaction wrote last to a key. */
  int slotOfWrite(int finalWrite) {
    return slots[finalWrite];
  }

  /** Returns the chain that the version of a transaction is in. */
  int chainOf(int key, int writer) {
    return chainOfSlot(slots[transactions.lastWrite(writer, key)]);
  }

  /** Returns the chain that a slot is in. */
  int chainOfSlot(int slot) {
    int low = 0;
    int high = versions.chains();
    while (high - low > 1) {
      int middle = (low + high) >>> 1;
      if (versions.begin(middle) <= slot) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
