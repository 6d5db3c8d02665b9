package dev.ordeal.node.paxos;

import dev.ordeal.node.eventual.Version;
import dev.ordeal.node.store.Configuration;
import dev.ordeal.node.store.StoreImage;
import java.util.List;
import java.util.Objects;

/**
 * A durable fact about a group, or about the whole node. Replaying all records in ticket order
 * rebuilds the state.
 */
public sealed interface LogRecord {

  /** The kinds of records, for exhaustive switches and codecs. */
  enum Kind {
    PROMISED,
    ACCEPTED,
    LEARNED,
    CHOSEN,
    SNAPSHOT,
    SNAPSHOT_PART,
    DISKS,
    EVENTUAL,
    DELETED
  }

  /** The group number of records about the whole node. */
  int WHOLE_NODE = -1;

  Kind kind();

  /** The group that it belongs to, or {@link #WHOLE_NODE}. */
  int group();

  /** A promise to refuse every lower ballot. */
  record Promised(int group, Ballot ballot) implements LogRecord {
    public Promised {
      Objects.requireNonNull(ballot, "ballot");
    }

    @Override
    public Kind kind() {
      return Kind.PROMISED;
    }
  }

  /** An accepted entry. Implies a promise of its ballot, and replaces the slot's older entry. */
  record Accepted(int group, long slot, Ballot ballot, Entry entry) implements LogRecord {
    public Accepted {
      Objects.requireNonNull(ballot, "ballot");
      Objects.requireNonNull(entry, "entry");
    }

    @Override
    public boolean equals(Object other) {
      return this == other
          || (other instanceof Accepted accepted
              && group == accepted.group
              && slot == accepted.slot
              && ballot.equals(accepted.ballot)
              && entry.equals(accepted.entry));
    }

    @Override
    public int hashCode() {
      return 31 * (31 * (31 * group + Long.hashCode(slot)) + ballot.hashCode()) + entry.hashCode();
    }

    @Override
    public Kind kind() {
      return Kind.ACCEPTED;
    }
  }

  /** A chosen entry learned from a peer. Implies that every lower slot is chosen too. */
  record Learned(int group, long slot, Entry entry) implements LogRecord {
    public Learned {
      Objects.requireNonNull(entry, "entry");
    }

    @Override
    public Kind kind() {
      return Kind.LEARNED;
    }
  }

  /** Every slot up to {@code upTo} holds the chosen entry. A hint that nothing waits for. */
  record Chosen(int group, long upTo) implements LogRecord {
    @Override
    public Kind kind() {
      return Kind.CHOSEN;
    }
  }

  /**
   * Starts a snapshot, which replaces all earlier records of the group once all its parts follow.
   *
   * @param slot the last slot that the state contains
   * @param hash the hash of the state
   * @param configuration the members of the group after that slot
   * @param parts the number of its {@link SnapshotPart}s
   * @param promised the promise at this time
   * @param open the accepted entries above the slot
   */
  record Snapshot(
      int group,
      long slot,
      long hash,
      Configuration configuration,
      int parts,
      Ballot promised,
      List<AcceptedEntry> open)
      implements LogRecord {
    public Snapshot {
      Objects.requireNonNull(configuration, "configuration");
      Objects.requireNonNull(promised, "promised");
      open = List.copyOf(open);
    }

    @Override
    public Kind kind() {
      return Kind.SNAPSHOT;
    }
  }

  /** A part of the state at a slot; parts are numbered from 0 and follow in order. */
  record SnapshotPart(int group, long slot, int part, StoreImage.Part content)
      implements LogRecord {
    public SnapshotPart {
      Objects.requireNonNull(content, "content");
    }

    @Override
    public Kind kind() {
      return Kind.SNAPSHOT_PART;
    }
  }

  /**
   * Versions of keys without consensus; see {@link dev.ordeal.node.eventual}.
   *
   * @param clockMillis later than the stamps of all earlier versions; 0 if the log still has them
   */
  record Eventual(long clockMillis, List<Version> versions) implements LogRecord {
    public Eventual {
      versions = List.copyOf(versions);
    }

    @Override
    public Kind kind() {
      return Kind.EVENTUAL;
    }

    @Override
    public int group() {
      return WHOLE_NODE;
    }
  }

  /** The node has left the group. This replaces all earlier records of the group. */
  record Deleted(int group) implements LogRecord {
    @Override
    public Kind kind() {
      return Kind.DELETED;
    }
  }

  /** The random number of a node's disk. */
  record KnownDisk(String node, long disk) {
    public KnownDisk {
      Objects.requireNonNull(node, "node");
    }
  }

  /**
   * What this node knows about disks; replaces all earlier records of this kind.
   *
   * @param own the number of its own disk
   * @param admitted whether the node takes part in its groups
   * @param known the disks of the other nodes
   * @param forgotten the epochs, group by group, up to which the node may have voted before it lost
   *     an earlier log; empty if it never did
   * @param founders the nodes with which the cluster began; empty in the log of an older program
   */
  record Disks(
      long own,
      boolean admitted,
      List<KnownDisk> known,
      List<Integer> forgotten,
      List<String> founders)
      implements LogRecord {

    /**
     * The number of every disk whose log began in version 1, which had no such numbers. Spells
     * "ORDEALV1".
     */
    public static final long OF_VERSION_1 = 0x4F524445414C5631L;

    public Disks {
      known = List.copyOf(known);
      forgotten = List.copyOf(forgotten);
      founders = List.copyOf(founders);
    }

    @Override
    public Kind kind() {
      return Kind.DISKS;
    }

    @Override
    public int group() {
      return WHOLE_NODE;
    }
  }
}
