package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.thread.ThreadLoop;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * The primes of new RSA keys. Finding them can take longer than all the rest of a server's start,
 * so simulations with shortcuts use the same ones, in the same order.
 */
public final class PrimeHooks {
  private record Prime(int bits, int index) {
    BigInteger find() {
      // The JDK rejects the smaller two fifths of the primes of a length.
      return BigInteger.probablePrime(
          bits,
          new Random(index) {
            @Override
            public void nextBytes(byte[] bytes) {
              super.nextBytes(bytes);
              bytes[0] = -1;
            }
          });
    }
  }

  private static final Map<Prime, BigInteger> FOUND = new HashMap<>();

  private PrimeHooks() {}

  /** {@link BigInteger#probablePrime}. */
  public static BigInteger probablePrime(int bits, Random random) {
    ThreadLoop loop = Running.loop();
    if (loop == null || !loop.takesShortcuts()) {
      return BigInteger.probablePrime(bits, random);
    }
    loop.usedShortcut();
    // Within a simulation, only equal random numbers give equal keys.
    return FOUND.computeIfAbsent(new Prime(bits, loop.indexOfDraw(random.nextLong())), Prime::find);
  }
}
