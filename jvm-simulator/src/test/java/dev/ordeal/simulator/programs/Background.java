package dev.ordeal.simulator.programs;

import java.lang.reflect.Proxy;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Runs a timer and a thread pool, which the JDK would stop once they are unreachable. Also installs
 * a signal handler and refers to a public method; the JVM would keep both in memory.
 */
@SuppressWarnings("ReferenceEquality")
public final class Background {
  private static final int PERIOD_MILLIS = 10;

  private final Timer timer = new Timer("timer");
  private final ExecutorService pool = Executors.newSingleThreadExecutor();

  private Background() {}

  /** Works until it is killed. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    handleSignal();
    new Background().begin();
  }

  /** Must be public, because the JDK only caches references to public methods. */
  public static void work() {
    System.out.println("working");
  }

  /** Does it as Kafka does, since compilers warn of these classes. */
  private static void handleSignal() throws ReflectiveOperationException {
    Class<?> signal = Class.forName("sun.misc.Signal");
    Class<?> handler = Class.forName("sun.misc.SignalHandler");
    Object nothing =
        Proxy.newProxyInstance(
            Background.class.getClassLoader(), new Class<?>[] {handler}, (self, to, with) -> null);
    Object before =
        signal
            .getMethod("handle", signal, handler)
            .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), nothing);
    if (before != handler.getField("SIG_DFL").get(null)) {
      throw new IllegalStateException("another program has handled the signal");
    }
  }

  private void begin() {
    timer.schedule(
        new TimerTask() {
          @Override
          public void run() {
            pool.execute(Background::work);
          }
        },
        PERIOD_MILLIS,
        PERIOD_MILLIS);
  }
}
