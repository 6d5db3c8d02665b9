package org.example.races;

import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Twenty programs with a concurrency bug each, which the property {@code fixed} corrects. They use
 * only the JDK, since {@code benchmarks/races} gives them to other tools too.
 */
@SuppressWarnings({
  "WaitNotInLoop",
  "NonAtomicVolatileUpdate",
  "JavaUtilDate",
  "DoubleCheckedLocking"
})
public final class RacyPrograms {
  private static int nextId;

  private final boolean fixed = Boolean.getBoolean("fixed");
  private final Object monitor = new Object();
  private final AtomicInteger count = new AtomicInteger();
  private int plain;
  private volatile int shared;
  private volatile int[] instance;

  private interface Work {
    void run() throws Exception;
  }

  private static void together(Work... all) throws Exception {
    List<FutureTask<Void>> tasks = new ArrayList<>();
    for (Work work : all) {
      FutureTask<Void> task =
          new FutureTask<>(() -> {
            work.run();
            return null;
          });
      tasks.add(task);
      new Thread(task, "worker-" + tasks.size()).start();
    }
    for (FutureTask<Void> task : tasks) {
      task.get();
    }
  }

  private static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError(otherwise);
    }
  }

  /** The usual correction is a lock. */
  private Work guarded(Work work) {
    return !fixed
        ? work
        : () -> {
          synchronized (monitor) {
            work.run();
          }
        };
  }

  private static void twice(Work work) throws Exception {
    together(work, work);
  }

  public void plainCheck() throws Exception {
    twice(guarded(this::book));
    check(count.get() == 1, "sold twice");
  }

  private void book() {
    if (plain == 0) {
      plain = 1;
      count.incrementAndGet();
    }
  }

  public void volatileIncrement() throws Exception {
    twice(
        guarded(() -> {
          for (int i = 0; i < 3; i++) {
            shared++;
          }
        }));
    check(shared == 6, "lost an update");
  }

  public void atomicCheck() throws Exception {
    twice(() -> {
      if (fixed) {
        count.compareAndSet(0, 1);
      } else if (count.get() < 1) {
        count.incrementAndGet();
      }
    });
    check(count.get() == 1, "went over the limit");
  }

  public void concurrentMap() throws Exception {
    Map<String, Integer> sessions = new ConcurrentHashMap<>();
    twice(() -> {
      if (fixed) {
        sessions.computeIfAbsent("a", key -> count.incrementAndGet());
      } else if (!sessions.containsKey("a")) {
        sessions.put("a", count.incrementAndGet());
      }
    });
    check(count.get() == 1, "made two sessions");
  }

  public void synchronizedMethods() throws Exception {
    twice(guarded(() -> setBalance(balance() + 1)));
    check(balance() == 2, "lost a deposit");
  }

  private synchronized int balance() {
    return plain;
  }

  private synchronized void setBalance(int value) {
    plain = value;
  }

  public void earlyPublication() throws Exception {
    twice(() -> {
      if (instance == null) {
        synchronized (monitor) {
          if (instance == null) {
            int[] fresh = new int[1];
            instance = fixed ? null : fresh;
            fresh[0] = 42;
            instance = fresh;
          }
        }
      }
      check(instance[0] == 42, "saw half an object");
    });
  }

  public void lockOrder() throws Exception {
    Object other = new Object();
    together(
        () -> transfer(monitor, other),
        () -> transfer(fixed ? monitor : other, fixed ? other : monitor));
  }

  private void transfer(Object from, Object to) {
    synchronized (from) {
      synchronized (to) {
        plain++;
      }
    }
  }

  public void threePhilosophers() throws Exception {
    Lock a = new ReentrantLock();
    Lock b = new ReentrantLock();
    Lock c = new ReentrantLock();
    together(() -> eat(a, b), () -> eat(b, c), () -> eat(fixed ? a : c, fixed ? c : a));
  }

  private void eat(Lock left, Lock right) {
    left.lock();
    try {
      right.lock();
      try {
        plain++;
      } finally {
        right.unlock();
      }
    } finally {
      left.unlock();
    }
  }

  public void lostNotify() throws Exception {
    together(
        guarded(() -> {
          while (shared == 0) {
            synchronized (monitor) {
              monitor.wait();
            }
          }
        }),
        () -> {
          synchronized (monitor) {
            shared = 1;
            monitor.notifyAll();
          }
        });
  }

  public void waitWithoutLoop() throws Exception {
    Work take =
        () -> {
          synchronized (monitor) {
            if (plain == 0) {
              do {
                monitor.wait();
              } while (fixed && plain == 0);
            }
            check(--plain >= 0, "took from nothing");
          }
        };
    together(
        take,
        take,
        () -> {
          for (int i = 0; i < 2; i++) {
            synchronized (monitor) {
              plain++;
              monitor.notifyAll();
            }
          }
        });
  }

  public void arrayElements() throws Exception {
    long[] accounts = {10, 10};
    together(
        guarded(() -> {
          accounts[0] -= 5;
          accounts[1] += 5;
        }),
        guarded(() -> check(accounts[0] + accounts[1] == 20, "money is missing")));
  }

  public void staticCounter() throws Exception {
    Set<Integer> ids = ConcurrentHashMap.newKeySet();
    twice(guarded(() -> check(ids.add(newId()), "gave an id twice")));
  }

  private static int newId() {
    return nextId++;
  }

  public void arrayList() throws Exception {
    List<String> list = fixed ? Collections.synchronizedList(new ArrayList<>()) : new ArrayList<>();
    twice(() -> list.add("a"));
    check(list.size() == 2, "lost an element");
  }

  public void hashMap() throws Exception {
    Map<String, Integer> map = fixed ? new ConcurrentHashMap<>() : new HashMap<>();
    map.put("a", 0);
    together(() -> map.put("b", 1), () -> map.put("c", 2));
    check(map.size() == 3, "lost an entry");
  }

  public void iteration() throws Exception {
    List<Integer> listeners =
        fixed ? new CopyOnWriteArrayList<>() : Collections.synchronizedList(new ArrayList<>());
    listeners.addAll(List.of(1, 2));
    together(
        () -> {
          for (int each : listeners) {
            plain += each;
          }
        },
        () -> listeners.add(3));
  }

  public void dateFormat() throws Exception {
    SimpleDateFormat format = new SimpleDateFormat("yyyy", Locale.ROOT);
    together(
        guarded(() -> check(format.format(new Date(1_000_000_000L)).equals("1970"), "wrong year")),
        guarded(
            () -> check(format.format(new Date(1_000_000_000_000L)).equals("2001"), "wrong year")));
  }

  public void executorShutdown() throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(1);
    together(
        guarded(() -> {
          if (!pool.isShutdown()) {
            pool.execute(() -> {});
          }
        }),
        guarded(pool::shutdown));
  }

  public void futureBeforeResult() throws Exception {
    CompletableFuture<Void> done = new CompletableFuture<>();
    together(
        () -> {
          shared = fixed ? 1 : 0;
          done.complete(null);
          shared = 1;
        },
        () -> {
          done.get();
          check(shared == 1, "done without a result");
        });
  }

  /** The reader must stop after its check, and the writer between its two writes. */
  public void twoSwitches() throws Exception {
    instance = new int[1];
    together(
        () -> {
          int[] seen = instance;
          if (seen != null) {
            check((fixed ? seen : instance) != null, "used it during a reconnect");
          }
        },
        () -> {
          instance = null;
          instance = new int[1];
        });
  }

  /** A stack of the numbers 1 to 3, whose top has a version in its tens if it is fixed. */
  public void aba() throws Exception {
    AtomicIntegerArray below = new AtomicIntegerArray(new int[] {0, 0, 1, 2});
    Set<Integer> taken = ConcurrentHashMap.newKeySet();
    count.set(3);
    together(
        () -> taken.add(pop(below)),
        () -> {
          int first = pop(below);
          taken.add(pop(below));
          int top;
          do {
            top = count.get();
            below.set(first, top % 10);
          } while (!replaceTop(top, first));
        });
    check(!taken.contains(pop(below)), "popped one twice");
  }

  private int pop(AtomicIntegerArray below) {
    int top;
    do {
      top = count.get();
    } while (!replaceTop(top, below.get(top % 10)));
    return top % 10;
  }

  private boolean replaceTop(int top, int number) {
    return count.compareAndSet(top, number + (fixed ? top / 10 * 10 + 10 : 0));
  }
}
