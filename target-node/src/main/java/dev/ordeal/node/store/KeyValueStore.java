package dev.ordeal.node.store;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * The state machine of one group: keys, values, the last reply to each client, and the members.
 *
 * <p>A retry of a client's last request gets the stored reply and changes nothing. An older request
 * is answered with {@link Outcome.UnknownReason#STALE_REQUEST}, because its reply is gone.
 *
 * <p>The store remembers the {@code clientLimit} clients that were active last. Eviction depends
 * only on the log, so every replica remembers the same clients. A retry from an evicted client is
 * applied again, unless the client has a session. Sessions are numbered in the order in which they
 * were opened. So an unknown one that is not later than all evicted ones may have expired, and its
 * requests are refused.
 */
public final class KeyValueStore {

  /**
   * The default number of remembered clients. Far more than can be active between a request and its
   * retry, and about 1 MB with small values.
   */
  public static final int DEFAULT_CLIENT_LIMIT = 10_000;

  /** Stands for {@link #expiredUpTo} among the clients of an image. */
  private static final String EXPIRED = RequestId.SESSION_PREFIX;

  private static final Outcome STALE = new Outcome.Unknown(Outcome.UnknownReason.STALE_REQUEST);

  private record LastReply(long number, Outcome outcome) {}

  private final int clientLimit;
  private final StoreRules rules;

  private final Keyspace keys;

  /** In the order of last use, the oldest first. */
  private final LinkedHashMap<String, LastReply> clients = new LinkedHashMap<>(16, 0.75f, true);

  /** The highest session that was evicted. */
  private long expiredUpTo;

  private Configuration configuration = Configuration.FIRST;
  private long appliedSlot;
  private long hash;
  private Checkpoint checkpoint = Checkpoint.NONE;

  /** An empty store that executes each request once. */
  public KeyValueStore() {
    this(DEFAULT_CLIENT_LIMIT, StoreRules.CORRECT);
  }

  /** An empty store with other rules. */
  public KeyValueStore(StoreRules rules) {
    this(DEFAULT_CLIENT_LIMIT, rules);
  }

  /**
   * An empty store.
   *
   * @throws IllegalArgumentException if the limit is below 1
   */
  KeyValueStore(int clientLimit, StoreRules rules) {
    if (clientLimit < 1) {
      throw new IllegalArgumentException("client limit must be at least 1, found " + clientLimit);
    }
    this.clientLimit = clientLimit;
    this.rules = rules;
    this.keys = new Keyspace(rules);
  }

  /** A store with the state of an image. */
  public static KeyValueStore of(StoreImage image, StoreRules rules) {
    return of(image, DEFAULT_CLIENT_LIMIT, rules);
  }

  static KeyValueStore of(StoreImage image, int clientLimit, StoreRules rules) {
    KeyValueStore store = new KeyValueStore(clientLimit, rules);
    for (StoreImage.Part part : image.parts()) {
      store.keys.restore(part);
      part.replies().forEach(store::restore);
    }
    store.configuration = image.configuration();
    store.appliedSlot = image.slot();
    store.hash = image.hash();
    return store;
  }

  private void restore(StoreImage.StoredReply reply) {
    if (reply.client().equals(EXPIRED)) {
      expiredUpTo = reply.number();
    } else {
      clients.put(reply.client(), new LastReply(reply.number(), reply.outcome()));
    }
  }

  /**
   * Returns the current state. This copies references, not texts.
   *
   * @param partSize the size of a part in characters, approximately
   */
  public StoreImage image(int partSize) {
    StoreImage.Builder image = new StoreImage.Builder(partSize, keys.hasVersions());
    keys.forEach(image::add);
    clients.forEach((client, last) ->
        image.add(new StoreImage.StoredReply(client, last.number(), last.outcome())));
    if (expiredUpTo > 0) {
      image.add(new StoreImage.StoredReply(EXPIRED, expiredUpTo, STALE));
    }
    return image.build(appliedSlot, hash, configuration);
  }

  /**
   * Applies the command of the next slot.
   *
   * @return the outcome for the client, which is the same on every replica
   * @throws IllegalStateException if the slot is not the one after the last applied
   */
  public Outcome apply(long slot, Command command) {
    return apply(slot, command, true);
  }

  /** Applies the command of the next slot, and stores the reply for a retry if asked to. */
  public Outcome apply(long slot, Command command, boolean keepReply) {
    requireNext(slot);
    Outcome outcome = replyTo(slot, command, keepReply);
    advance(slot, StateHash.of(slot, command, outcome));
    return outcome;
  }

  /**
   * Skips a slot that holds no command.
   *
   * @throws IllegalStateException if the slot is not the one after the last applied
   */
  public void skip(long slot) {
    requireNext(slot);
    advance(slot, slot);
  }

  /**
   * Applies a slot that ends the current epoch and names the members of the next one.
   *
   * @throws IllegalStateException if the slot is not the one after the last applied
   */
  public void configure(long slot, List<String> members) {
    requireNext(slot);
    configuration = configuration.next(members);
    advance(slot, 31 * slot + configuration.members().hashCode());
  }

  /**
   * Applies a slot from which on keys have versions; see {@link Keyspace#beginVersions}.
   *
   * @throws IllegalStateException if the slot is not the one after the last applied
   */
  public void beginVersions(long slot) {
    skip(slot);
    keys.beginVersions(slot);
  }

  /** Whether keys have versions. */
  public boolean hasVersions() {
    return keys.hasVersions();
  }

  private void advance(long slot, long hashOfSlot) {
    appliedSlot = slot;
    hash = hash * 31 + hashOfSlot;
    if (slot % Checkpoint.SLOTS == 0) {
      checkpoint = new Checkpoint(slot, hash);
    }
  }

  /** The current value of a key. */
  public Optional<String> read(String key) {
    return keys.read(key);
  }

  /**
   * Answers a read from the current state, without a slot of its own.
   *
   * @throws IllegalArgumentException if the operation may change the state
   */
  public Outcome answer(Op read) {
    if (!read.isRead()) {
      throw new IllegalArgumentException("expected a read, found a " + read.word());
    }
    return keys.execute(appliedSlot, read);
  }

  /** The members of the group after the last applied slot. */
  public Configuration configuration() {
    return configuration;
  }

  /** The last applied slot; 0 for an empty store. */
  public long appliedSlot() {
    return appliedSlot;
  }

  /**
   * Returns a rolling hash of the applied commands and their outcomes. Replicas that have applied
   * the same slots have the same hash.
   */
  public long hash() {
    return hash;
  }

  /** The last checkpoint that this store has passed since it was created or restored. */
  public Checkpoint checkpoint() {
    return checkpoint;
  }

  private void requireNext(long slot) {
    if (slot != appliedSlot + 1) {
      throw new IllegalStateException(
          "slots apply in order: expected " + (appliedSlot + 1) + ", found " + slot);
    }
  }

  private Outcome replyTo(long slot, Command command, boolean keepReply) {
    if (command.id().isEmpty()) {
      return keys.execute(slot, command.op());
    }
    RequestId id = command.id().get();
    LastReply last = clients.get(id.client());
    if (last == null && id.session() > 0 && id.session() <= expiredUpTo) {
      return STALE;
    }
    if (last == null || rules.executes(command.op(), id.number(), last.number())) {
      last = new LastReply(id.number(), keys.execute(slot, command.op()));
      if (keepReply) {
        clients.put(id.client(), last);
        evict();
      }
    }
    if (!keepReply) {
      clients.remove(id.client());
    }
    return last.number() == id.number() ? last.outcome() : STALE;
  }

  private void evict() {
    if (clients.size() > clientLimit) {
      Iterator<String> leastRecent = clients.keySet().iterator();
      expiredUpTo = Math.max(expiredUpTo, new RequestId(leastRecent.next(), 0).session());
      leastRecent.remove();
    }
  }
}
