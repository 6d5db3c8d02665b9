package dev.ordeal.environments;

import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A stack that can run as real copies, which its own tests judge. */
public interface RealStack extends ServicesTarget {
  /** What the copies of a stack share while a search lasts. Thread-safe. */
  interface Copies extends AutoCloseable {
    /** The {@link #obstacle} of a stack that uses something of the user's. */
    String SHARED = "all copies would use the same resources from --share";

    /**
     * Returns the environment of one more copy.
     *
     * @param onlyCreates whether its trial starts the containers, so as to interrupt their first
     *     start
     * @param startLimit how long its services may take to start
     */
    Environment environment(boolean onlyCreates, Duration startLimit);

    /** Has each later copy run alone, and returns whether it then gets what earlier ones lacked. */
    boolean runAlone();

    /** Says why there can be only one copy at a time, once the first has been launched. */
    Optional<String> obstacle();

    EgressPolicy egress();

    /**
     * Returns a sentence for each of Ordeal's changes to the stack that could make its tests fail.
     */
    List<String> hindrances();

    /** Says what the copies so far leave behind. */
    default List<String> leftBehind() {
      return List.of();
    }

    /** Returns whether a connection from this machine has outlasted a run of the tests. */
    boolean keepsClients();

    /** Finds how many copies fit, from the oldest that runs. That can take a few seconds. */
    Fit fit() throws IOException;

    /**
     * Stops the only copy cleanly and keeps its data, if its start has cost much work that a start
     * on existing data may not need. That can take a minute.
     */
    default Keeping keepData() throws IOException {
      return Keeping.NOT_WORTH_IT;
    }

    /** Returns the environment of one more copy, which begins from the data that was kept. */
    default Environment environmentOnKeptData(Duration startLimit) {
      return environment(/* onlyCreates= */ false, startLimit);
    }

    @Override
    void close();
  }

  /** What has become of the data of the first copy. */
  enum Keeping {
    /** The copy still runs. */
    NOT_WORTH_IT,
    KEPT,
    /** The copy is stopped, but not cleanly, or its data is too large. */
    FAILED
  }

  /**
   * How many copies fit.
   *
   * @param starts how many of them may start at a time
   * @param obstacle says why only one does
   */
  record Fit(int copies, int starts, Optional<String> obstacle) {}

  static Optional<RealStack> of(Target target) {
    return TargetAbilities.of(target).find(RealStack.class);
  }

  /** Returns what a target may use on this machine; empty unless it is a stack that runs really. */
  static Optional<HostAccess> hostOf(Target target) {
    return of(target).flatMap(RealStack::host);
  }

  /** Returns what it may use on this machine; empty if it was made for the simulator. */
  Optional<HostAccess> host();

  /** Returns the same stack, made to run really. */
  RealStack with(HostAccess host);

  /** Returns its files as the user has named them. */
  String files();

  /** Returns the name of where it runs, such as {@code Docker}. */
  String place();

  /** Says how its copies differ from its files. */
  List<String> changes();

  /** Returns whether the pods of a service are replaced when its template changes. */
  default boolean hasRollingUpdate(String service) {
    return true;
  }

  /** Returns how many services need this one. */
  int dependents(String service);

  /** Returns the settings that are options of the command line. */
  List<String> options();

  /**
   * Returns the stack to begin again with, if services that it took for servers have ended by
   * themselves.
   */
  Optional<? extends RealStack> withNewJobs(List<String> ended, Consumer<String> notes);

  /** Prepares for copies that run beside each other, or each alone. */
  Copies copies(boolean isAlone);
}
