package dev.ordeal.recovery.check;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A made-up application: the service api keeps records in db, and perhaps has a cache beside it.
 * Its tests write a record of each kind, and read it back.
 *
 * @param kinds how many kinds of records there are
 * @param hasFirstStart whether api declares that it depends on db
 * @param hasItems whether the search has the commands write and list
 * @param takesTraffic whether a request can be repeated at a steady rate, which takes long to play
 * @param start how long api takes to start
 * @param backOff how long api waits before it uses db again
 */
public record MadeUpStack(
    long seed,
    Trait trait,
    boolean hasCache,
    int kinds,
    boolean hasFirstStart,
    boolean hasItems,
    boolean takesTraffic,
    Duration run,
    Duration start,
    Duration backOff,
    Duration limit) {
  /** What a search must say of a stack. */
  public enum Truth {
    SOUND,
    WARNED,
    /** Two overlapping requests do harm. */
    RACES,
    /** It recovers, but without its earlier data. */
    FORGETS,
    FAILS,
    /** Its tests cannot judge it. */
    NO_VERDICT,
    /** It does harm that no repeat shows again. */
    UNCONFIRMED,
    /** Its action tries nothing. */
    IN_VAIN,
    FLAKY
  }

  /** What is special about a stack or its tests. */
  public enum Trait {
    PLAIN(Truth.SOUND),
    SLOW_TO_START(Truth.SOUND),
    /** It is slow to start too, and its data works only in the copy that wrote it. */
    DATA_NAMES_ITS_COPY(Truth.SOUND),
    /** It retries a broken call and stores the write, but the tests have a limit of latency. */
    SLOW_RETRY(Truth.SOUND),
    /** It confirms a write whose call is broken, and stores it some seconds later. */
    LATE_WRITES(Truth.SOUND),
    /** A restart of api ends the logins, so that the traffic is recorded anew beside the items. */
    ENDS_LOGINS(Truth.SOUND),
    /** Repeated writes fill a queue, and the tests fail until that is worked off. */
    BACKLOG(Truth.SOUND),
    /** The traffic reads only from api and db, but the tests need the cache too. */
    UNREACHED_SERVICE(Truth.SOUND),
    /** The tests pass only on the copy that has started last. */
    STATE_ON_HOST(Truth.SOUND),
    RECOVERS_LATE(Truth.WARNED),
    /** Its db keeps the records only in memory. */
    KEEPS_NO_DATA(Truth.FORGETS),
    STUCK_AFTER_KILL(Truth.FAILS),
    STUCK_AFTER_FAILOVER(Truth.FAILS),
    STUCK_AFTER_CALL(Truth.FAILS),
    /** Its api exits when db is killed, and hangs after a failover of db. */
    CRASHES_AND_HANGS(Truth.FAILS),
    /** Every third run fails after a kill of db, until api is restarted. */
    KEEPS_RELAPSING(Truth.FAILS),
    /** Each broken call takes a connection from a pool that no single call can empty. */
    LEAKS_SLOWLY(Truth.FAILS),
    /** The last kind of record is confirmed and lost. The kinds before it are only late. */
    LOSES_WRITE(Truth.FAILS),
    /** A broken call leaves a lock in db. */
    LOCKED_BY_CALL(Truth.FAILS),
    /** An outage of api that begins during a repeated write leaves a file that cannot be read. */
    TORN_BY_OUTAGE(Truth.FAILS),
    LOCKED_AT_FIRST_START(Truth.FAILS),
    LOSES_ITEMS(Truth.FAILS),
    DOUBLES_ITEMS(Truth.FAILS),
    /** A run of the tests that fails leaves data on which all later runs fail. */
    TESTS_LEAVE_DATA(Truth.NO_VERDICT),
    /** The same, but the data is in the memory of api, so that a restart helps. */
    TESTS_LEAVE_STATE(Truth.NO_VERDICT),
    /** A kill of db makes api refuse all requests until its restart, whatever the tests do. */
    REFUSES_AFTER_KILL(Truth.FAILS),
    /** It confirms and loses a write whose call is broken, but only once in a search. */
    LOSES_WRITE_ONCE(Truth.UNCONFIRMED),
    FLAKY_TESTS(Truth.FLAKY),
    /** Its tests take several seconds, and fail if anybody else writes meanwhile. */
    SLOW_TESTS_THAT_COUNT(Truth.SOUND),
    /** After a kill of db, its slow tests fail until api restarts. All their requests work. */
    HIDES_DAMAGE_OF_KILL(Truth.FAILS),
    /** The same after the call of a read is broken. */
    HIDES_DAMAGE_OF_CALL(Truth.FAILS),
    /** The same, but only once in a search. */
    HIDES_DAMAGE_ONCE(Truth.UNCONFIRMED),
    /** Its tests are slow, and it confirms a write whose call is broken and loses it. */
    LOSES_WRITE_OF_FLOW(Truth.FAILS),
    /** Its tests are slow. A record is "new" for a moment, or not at all after a broken call. */
    MOVES_ON_BY_ITSELF(Truth.SOUND),
    /** An interrupted first start leaves its tests waiting for ever. */
    HANGS_AT_FIRST_START(Truth.FAILS),
    /** A {@link MadeUpOffice} without a flaw. Its worker has two replicas. */
    OFFICE(Truth.SOUND),
    /** A job of a long outage of its worker is done only some time after the recovery. */
    REDELIVERS_LATE(Truth.SOUND),
    /** Its tests fail for good once another user has been created. */
    TESTS_COUNT_ALL_USERS(Truth.SOUND),
    OVERSELLS_TO_TESTS_THAT_COUNT(Truth.FAILS),
    OVERSELLS(Truth.FAILS),
    /** Jobs expire during a long outage of its worker. */
    LOSES_EVENTS(Truth.FAILS),
    HAS_TWO_LEADERS(Truth.FAILS),
    CHARGES_AT_EACH_TRY(Truth.FAILS),
    MISSES_AN_UPDATE(Truth.FAILS),
    READS_FROM_STANDBY(Truth.FAILS),
    DROPS_JOB_AFTER_RETRY(Truth.FAILS),
    WORKER_KEEPS_LOCK(Truth.FAILS),
    STORES_FAILED_RATES(Truth.FAILS),
    RETRIES_AT_ONCE(Truth.WARNED),
    /** A {@link MadeUpShop} without a flaw. */
    SHOP(Truth.SOUND),
    /** It refuses all requests for a while after a call has got 503. */
    OPENS_BREAKER(Truth.SOUND),
    LEAKS_AT_503(Truth.FAILS),
    KEEPS_429(Truth.FAILS),
    KEEPS_FAILED_KEYS(Truth.FAILS),
    CHARGES_TWICE(Truth.FAILS),
    DIES_WITH_LOCK(Truth.FAILS),
    LOSES_JOB(Truth.FAILS),
    GIVES_UP_ON_OUTSIDE(Truth.FAILS),
    STAYS_WITH_OLD_PRIMARY(Truth.FAILS),
    ACTION_FAILS(Truth.IN_VAIN),
    ACTION_CHANGES_NOTHING(Truth.IN_VAIN),
    /** It serves the requests of {@link MadeUpRaces} under one lock. */
    LOCKS_ROWS(Truth.SOUND),
    /**
     * It refuses a write whose row has changed since it was read, and fills its cache only if none
     * has.
     */
    REFUSES_CONFLICTS(Truth.SOUND),
    TAKES_NAME_TWICE(Truth.RACES),
    /** Its unique index gives a server error where its own check gives a refusal. */
    FAILS_ON_CONFLICT(Truth.RACES),
    LOSES_UPDATE(Truth.RACES),
    CACHES_OLD_DATA(Truth.RACES),
    /** It stores a like and then its author. A read fails if it finds a like without one. */
    SHOWS_HALF_MADE_LIKE(Truth.RACES),
    /** It stores a like and its author in one transaction. */
    COMMITS_WHOLE_LIKE(Truth.SOUND),
    /** Its reads share a connection, and each stores its record again, like a rolling session. */
    WRITES_BACK(Truth.RACES);

    private final Truth truth;

    Trait(Truth truth) {
      this.truth = truth;
    }

    public Truth truth() {
      return truth;
    }

    public boolean isOfShop() {
      return compareTo(SHOP) >= 0 && !isOfRaces();
    }

    public boolean isOfOffice() {
      return compareTo(OFFICE) >= 0 && compareTo(SHOP) < 0;
    }

    public boolean hasTestsThatCount() {
      return isAnyOf(TESTS_COUNT_ALL_USERS, OVERSELLS_TO_TESTS_THAT_COUNT);
    }

    public boolean hasTwoWorkers() {
      return isAnyOf(OFFICE, HAS_TWO_LEADERS);
    }

    public boolean hasSlowTests() {
      return compareTo(SLOW_TESTS_THAT_COUNT) >= 0 && compareTo(MOVES_ON_BY_ITSELF) <= 0;
    }

    boolean isOfRaces() {
      return compareTo(LOCKS_ROWS) >= 0;
    }

    boolean isAnyOf(Trait... some) {
      return List.of(some).contains(this);
    }
  }

  public static MadeUpStack draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Trait trait = Trait.values()[(int) (seed % Trait.values().length)];
    Duration limit = Duration.ofSeconds(random.nextInt(3) == 0 ? 180 : 30);
    return new MadeUpStack(
        seed,
        trait,
        trait == Trait.UNREACHED_SERVICE
            || (random.nextInt(4) == 0
                && !trait.isOfShop()
                && !trait.isOfOffice()
                && !trait.hasSlowTests()),
        trait.isAnyOf(Trait.LOSES_WRITE, Trait.LEAKS_SLOWLY) ? 3 : 1 + random.nextInt(2),
        trait.isAnyOf(Trait.LOCKED_AT_FIRST_START, Trait.HANGS_AT_FIRST_START)
            || random.nextInt(3) == 0,
        trait.isAnyOf(Trait.LOSES_ITEMS, Trait.DOUBLES_ITEMS, Trait.ENDS_LOGINS),
        trait.isAnyOf(
                Trait.KEEPS_NO_DATA,
                Trait.ENDS_LOGINS,
                Trait.BACKLOG,
                Trait.UNREACHED_SERVICE,
                Trait.TORN_BY_OUTAGE,
                Trait.SLOW_TESTS_THAT_COUNT,
                Trait.HIDES_DAMAGE_OF_KILL,
                Trait.REDELIVERS_LATE,
                Trait.LOSES_EVENTS)
            || trait.hasTwoWorkers()
            || trait.hasTestsThatCount()
            || (random.nextInt(25) == 0 && !trait.isOfShop() && trait.truth() != Truth.NO_VERDICT),
        Duration.ofMillis(
            trait.isAnyOf(Trait.FLAKY_TESTS, Trait.LEAKS_SLOWLY)
                    || trait.isOfRaces()
                    || trait.isOfShop()
                    || trait.isOfOffice()
                ? random.nextInt(50, 500)
                : trait.hasSlowTests() ? random.nextInt(4_000, 12_000) : 50L << random.nextInt(8)),
        Duration.ofSeconds(
            trait.isAnyOf(Trait.SLOW_TO_START, Trait.DATA_NAMES_ITS_COPY)
                ? random.nextInt(15, 28)
                : random.nextInt(3)),
        trait == Trait.RECOVERS_LATE
            ? limit.plusSeconds(random.nextInt(15, 30))
            : Duration.ofSeconds(random.nextInt(12)),
        limit);
  }

  public boolean isSlowToStart() {
    return trait.isAnyOf(Trait.SLOW_TO_START, Trait.DATA_NAMES_ITS_COPY);
  }

  public boolean is(Trait other) {
    return trait == other;
  }
}
