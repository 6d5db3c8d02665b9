package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.Draw;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.util.Random;

/** Sources of chance: each value comes from the seed. */
public final class RandomHooks {
  private static final long SALT = 0x9E3779B9L;

  private RandomHooks() {}

  /** Returns the seed of a new {@link Random}. */
  public static long seedOfRandom(long real) {
    return draw(Draw.RANDOM, real);
  }

  /** Returns the seed of a new {@link java.util.SplittableRandom} or a similar generator. */
  public static long seedOfSplittable(long real) {
    return draw(Draw.SPLITTABLE, real);
  }

  /** Returns the seed of a thread's {@link java.util.concurrent.ThreadLocalRandom}. */
  public static long seedOfThread(long real) {
    ThreadLoop loop = Running.loopEvenForJvm();
    return loop == null ? real : loop.draw(Draw.THREAD);
  }

  /** Returns the seed from which a thread draws the levels of skip lists. */
  public static long seedOfLevels(long real) {
    ThreadLoop loop = Running.loopEvenForJvm();
    return loop == null ? real : loop.draw(Draw.LEVELS);
  }

  /** Returns the number in the name of a temporary file. */
  public static long fileName(long real) {
    return draw(Draw.FILE, real);
  }

  private static long draw(Draw purpose, long real) {
    ThreadLoop loop = Running.loop();
    return loop == null ? real : loop.draw(purpose);
  }

  /** {@link Math#random}, whose generator would remember earlier simulations. */
  @Replaces(type = "java/lang/Math")
  public static double random() {
    ThreadLoop loop = Running.loop();
    return loop == null ? Math.random() : (loop.draw(Draw.MATH) >>> 11) * 0x1.0p-53;
  }

  /** Returns no shared generator, so that each shuffle has a new one. */
  public static Random newRandomEachTime() {
    return null;
  }

  /** Returns where iterations of {@code Set.of} begin, which the JDK draws at its start. */
  public static long salt() {
    return SALT;
  }

  /** Returns the direction of these iterations. */
  public static boolean reverse() {
    return false;
  }

  /** Returns the start of a thread's place in striped counters, which need not be random. */
  public static int probe(int real) {
    return Running.loopEvenForJvm() == null ? real : 1;
  }

  /** Returns the id of a new thread, which takes part in what the thread draws. */
  public static long threadId(long real) {
    ThreadLoop loop = CurrentLoop.inside();
    return loop == null ? real : loop.nextThreadId();
  }

  /** Returns the number in the name of a new thread. */
  public static int threadNumber(int real) {
    ThreadLoop loop = CurrentLoop.inside();
    return loop == null ? real : loop.nextThreadName();
  }
}
