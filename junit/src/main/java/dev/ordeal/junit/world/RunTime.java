package dev.ordeal.junit.world;

import dev.ordeal.simulator.Host;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Measures the real time of a run against its limit. Downloading, loading classes and the first
 * boot of a container do not count, since they can take minutes without any loop.
 */
final class RunTime {
  /** So many new classes between two looks show that a program is starting. */
  private static final long MANY_CLASSES = 50;

  /** A loop may generate classes too, or keep a container from listening. */
  private static final long MOST_LOADING_MILLIS = Duration.ofMinutes(10).toMillis();

  private final long limitMillis;
  private long begunMillis = System.currentTimeMillis();
  private long lastMillis = begunMillis;
  private long classes = loadedClasses();
  private long loadingMillis;
  private boolean isBooting;

  RunTime(long limitMillis) {
    this.limitMillis = limitMillis;
  }

  /** Does work that does not count, however long it takes. */
  <T, E extends Exception> T excluding(Host.Loading<T, E> work) throws E {
    long before = System.currentTimeMillis();
    T result = work.load();
    long millis = System.currentTimeMillis() - before;
    begunMillis += millis;
    lastMillis += millis;
    return result;
  }

  /** Notes that a container boots until the next look at the clock. */
  void noteBoot() {
    isBooting = true;
  }

  /** Looks at the clock, which the run does once in each simulated second. */
  boolean isUsedUp() {
    long nowMillis = System.currentTimeMillis();
    long loaded = loadedClasses();
    if (isBooting || loaded - classes >= MANY_CLASSES) {
      loadingMillis += nowMillis - lastMillis;
    }
    lastMillis = nowMillis;
    classes = loaded;
    isBooting = false;
    return nowMillis - begunMillis - Math.min(loadingMillis, MOST_LOADING_MILLIS) > limitMillis;
  }

  private static long loadedClasses() {
    return ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
  }
}
