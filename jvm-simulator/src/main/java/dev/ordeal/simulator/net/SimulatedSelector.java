package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits until one of several channels can do something. As {@link Selector} promises, selecting and
 * closing lock the selector and then its selected keys, so only one thread waits here.
 */
final class SimulatedSelector extends AbstractSelector {
  private static final long NOW = -1;
  private static final int NOTHING = -1;

  private final List<SimulatedSelectionKey> registered = new ArrayList<>();
  private final SelectedKeys selected = new SelectedKeys();
  private Thread waiting;
  private boolean woken;

  /** Programs may remove keys, but not add them. */
  private static final class SelectedKeys extends LinkedHashSet<SelectionKey> {
    private static final long serialVersionUID = 1;

    @Override
    public boolean add(SelectionKey key) {
      throw new UnsupportedOperationException();
    }

    void select(SelectionKey key) {
      super.add(key);
    }
  }

  SimulatedSelector(SelectorProvider provider) {
    super(provider);
  }

  @Override
  protected SelectionKey register(AbstractSelectableChannel channel, int ops, Object attachment) {
    checkOpen();
    SimulatedSelectionKey key = new SimulatedSelectionKey(this, channel, ops);
    key.attach(attachment);
    registered.add(key);
    ((Selectable) channel).waiters().add(this);
    return key;
  }

  private void deregister(SimulatedSelectionKey key) {
    registered.remove(key);
    selected.remove(key);
    SelectableChannel channel = key.channel();
    ((Selectable) channel).waiters().remove(this);
    deregister((AbstractSelectionKey) key);
  }

  @Override
  public Set<SelectionKey> keys() {
    checkOpen();
    return Collections.unmodifiableSet(new LinkedHashSet<>(registered));
  }

  @Override
  public Set<SelectionKey> selectedKeys() {
    checkOpen();
    return selected;
  }

  private void checkOpen() {
    if (!isOpen()) {
      throw new ClosedSelectorException();
    }
  }

  /** Updates the selected keys; returns how many changed, or -1 if no channel is ready. */
  private int look() {
    removeCancelled();
    int changed = NOTHING;
    for (SimulatedSelectionKey key : registered) {
      int found = key.found();
      if (found != 0) {
        int before = selected.contains(key) ? key.ready() : 0;
        changed = Math.max(changed, 0) + ((found & ~before) != 0 ? 1 : 0);
        key.setReady(before | found);
        selected.select(key);
      }
    }
    return changed;
  }

  private void removeCancelled() {
    Set<SelectionKey> cancelled = cancelledKeys();
    if (!cancelled.isEmpty()) {
      Iterator<SelectionKey> keys = new ArrayList<>(cancelled).iterator();
      cancelled.clear();
      while (keys.hasNext()) {
        deregister((SimulatedSelectionKey) keys.next());
      }
    }
  }

  private synchronized int lockAndAwait(long timeoutNanos) {
    checkOpen();
    synchronized (selected) {
      return await(timeoutNanos);
    }
  }

  private int await(long timeoutNanos) {
    ThreadLoop loop = CurrentLoop.get();
    Thread thread = Thread.currentThread();
    long deadline = timeoutNanos > 0 ? loop.later(timeoutNanos) : 0;
    while (true) {
      int changed = look();
      boolean late = deadline != 0 && loop.now() >= deadline;
      if (changed != NOTHING
          || woken
          || late
          || timeoutNanos == NOW
          || thread.isInterrupted()
          || !isOpen()) {
        woken = false;
        return Math.max(changed, 0);
      }
      waiting = thread;
      if (deadline == 0) {
        LockSupport.park(this);
      } else {
        LockSupport.parkNanos(this, deadline - loop.now());
      }
      waiting = null;
    }
  }

  @Override
  public int selectNow() {
    return lockAndAwait(NOW);
  }

  @Override
  public int select() {
    return lockAndAwait(0);
  }

  @Override
  public int select(long timeoutMillis) {
    if (timeoutMillis < 0) {
      throw new IllegalArgumentException("Negative timeout");
    }
    return lockAndAwait(TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
  }

  @Override
  public Selector wakeup() {
    woken = true;
    changed();
    return this;
  }

  /** Makes a waiting {@code select} look again. */
  void changed() {
    if (waiting != null) {
      LockSupport.unpark(waiting);
    }
  }

  @Override
  protected void implCloseSelector() {
    wakeup();
    synchronized (this) {
      synchronized (selected) {
        for (SimulatedSelectionKey key : List.copyOf(registered)) {
          key.cancel();
          deregister(key);
        }
      }
    }
  }
}
