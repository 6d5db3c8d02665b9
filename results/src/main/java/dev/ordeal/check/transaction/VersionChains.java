package dev.ordeal.check.transaction;

import java.util.ArrayList;
import java.util.List;

/**
 * The versions of all keys, in chains. The order within a chain is known. Each version has a slot,
 * and so has the end of each chain.
 *
 * <p>The first chain of a key begins with the initial state and comes before all others. The order
 * of the others is not known.
 */
final class VersionChains {
  static final int NONE = Transactions.NONE;

  private final IntList keys = new IntList();
  private final IntList writers = new IntList();
  private final IntList shown = new IntList();

  /** The first slot of each chain. */
  private final IntList chains = new IntList();

  /** The first chain of each key. Its other chains follow. */
  private final IntList firstChains = new IntList();

  /** Begins a chain, the first of the next key or another one of the same. */
  void beginChain(boolean nextKey) {
    if (nextKey) {
      firstChains.add(chains.size());
    }
    chains.add(writers.size());
  }

  /**
   * Adds a version, or the end of a chain if there is no writer and the chain has begun.
   *
   * @param reader a transaction that read this version or a later one, or none
   * @return its slot
   */
  int add(int key, int writer, int reader) {
    keys.add(key);
    writers.add(writer);
    shown.add(reader);
    return writers.size() - 1;
  }

  int slots() {
    return writers.size();
  }

  int key(int slot) {
    return keys.get(slot);
  }

  /**
   * Returns the transaction that wrote a version; none for the initial state and the end of a
   * chain.
   */
  int writer(int slot) {
    return writers.get(slot);
  }

  /** Returns a transaction that read this version or a later one, or none. */
  int shown(int slot) {
    return shown.get(slot);
  }

  int chains() {
    return chains.size();
  }

  int begin(int chain) {
    return chains.get(chain);
  }

  /** Returns the slot that ends a chain, after that of its last version. */
  int end(int chain) {
    return (chain + 1 < chains.size() ? chains.get(chain + 1) : writers.size()) - 1;
  }

  /** Returns the chains of each key that has more than one. */
  List<int[]> several() {
    List<int[]> several = new ArrayList<>();
    for (int key = 0; key < firstChains.size(); key++) {
      int begin = firstChains.get(key);
      int end = key + 1 < firstChains.size() ? firstChains.get(key + 1) : chains.size();
      if (end - begin > 1) {
        int[] those = new int[end - begin];
        for (int i = 0; i < those.length; i++) {
          those[i] = begin + i;
        }
        several.add(those);
      }
    }
    return several;
  }
}
