package dev.ordeal.runner.conformance;

import static dev.ordeal.runner.conformance.Facts.fact;
import static dev.ordeal.runner.conformance.Facts.thrown;

import java.io.IOException;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** How a selector behaves when threads share it, and when it is misused. */
final class SelectorFacts {
  private SelectorFacts() {}

  static void print() {
    fact("selecting waits for the selector", () -> waits(false, Selector::selectNow));
    fact("selecting waits for the selected keys", () -> waits(true, Selector::selectNow));
    fact("closing waits for the selector", () -> waits(false, Selector::close));
    fact("closing waits for the selected keys", () -> waits(true, Selector::close));
    fact("two selecting threads", SelectorFacts::twoThreads);
    fact("misuse of a selector", SelectorFacts::misuse);
  }

  private interface Call {
    void on(Selector selector) throws IOException;
  }

  private static boolean waits(boolean forKeys, Call call) throws Exception {
    try (Selector selector = Selector.open()) {
      Thread other = new Thread(() -> thrown(() -> call.on(selector)));
      synchronized (forKeys ? selector.selectedKeys() : selector) {
        other.start();
        return eventually(() -> other.getState() == Thread.State.BLOCKED);
      }
    }
  }

  /** The second thread waits for the monitor, so each gets a wake-up of its own. */
  private static List<Object> twoThreads() throws Exception {
    try (Selector selector = Selector.open()) {
      FutureTask<Integer> first = new FutureTask<>(selector::select);
      FutureTask<Integer> second = new FutureTask<>(selector::select);
      List<Thread> threads = List.of(new Thread(first), new Thread(second));
      threads.forEach(Thread::start);
      boolean isOneBlocked =
          eventually(
              () -> threads.stream().anyMatch(each -> each.getState() == Thread.State.BLOCKED));
      selector.wakeup();
      boolean hasOneReturned = eventually(() -> first.isDone() != second.isDone());
      selector.wakeup();
      return List.of(
          isOneBlocked, hasOneReturned, eventually(() -> first.isDone() && second.isDone()));
    }
  }

  private static List<String> misuse() throws IOException {
    Selector selector = Selector.open();
    Set<SelectionKey> selected = selector.selectedKeys();
    Pipe pipe = Pipe.open();
    SelectionKey key = pipe.sink().configureBlocking(false).register(selector, 0);
    return List.of(
        thrown(() -> selected.add(key)),
        thrown(() -> selector.select(-1)),
        thrown(selector::close),
        thrown(() -> pipe.source().configureBlocking(false).register(selector, 0)));
  }

  private static boolean eventually(BooleanSupplier condition) throws InterruptedException {
    for (int i = 0; i < 3_000 && !condition.getAsBoolean(); i++) {
      TimeUnit.MILLISECONDS.sleep(10);
    }
    return condition.getAsBoolean();
  }
}
