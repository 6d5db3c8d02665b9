package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.simulator.event.ProgramDefect;
import dev.ordeal.simulator.process.DiskDamage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The damage to the files of one node. A start after the heal finds a flipped bit repaired. Lost
 * data comes back only if the node has refused to run without it.
 */
final class NodeDamage {
  private static final class Entry {
    final DiskDamage.Damage damage;
    final long fromNanos;
    long untilNanos = Long.MAX_VALUE;
    boolean needsRepair;
    boolean isHealed;
    boolean wasTried;

    Entry(DiskDamage.Damage damage, long fromNanos, boolean needsRepair) {
      this.damage = damage;
      this.fromNanos = fromNanos;
      this.needsRepair = needsRepair;
    }

    boolean isDue() {
      return isHealed && needsRepair && !wasTried;
    }
  }

  /** The latest first, in which order they can be undone. */
  private final Deque<Entry> entries = new ArrayDeque<>();

  void add(DiskDamage.Kind kind, DiskDamage.Damage damage, long now) {
    entries.push(new Entry(damage, now, kind == DiskDamage.Kind.FLIP));
  }

  boolean hasHappened() {
    return !entries.isEmpty();
  }

  void exited() {
    entries.forEach(each -> each.needsRepair = true);
  }

  /** Allows repairs, and returns whether any is due. */
  boolean heal() {
    entries.forEach(each -> each.isHealed = true);
    return entries.stream().anyMatch(Entry::isDue);
  }

  /** Makes the repairs that are due, and describes each. No process may run. */
  List<String> repair(long now) {
    List<String> words = new ArrayList<>();
    for (Entry each : entries) {
      if (each.isDue()) {
        each.wasTried = true;
        boolean isUndone = each.damage.undo();
        if (isUndone) {
          each.untilNanos = now;
        }
        words.add(
            (isUndone ? "repaired: " : "not repaired, as the node has written since: ")
                + each.damage);
      }
    }
    return words;
  }

  /** To panic or to fail an assertion is a proper answer to a damaged file. */
  boolean excuses(ProgramDefect defect) {
    return (defect.kind() == ProgramDefect.Kind.CRASH || defect.kind() == ProgramDefect.Kind.ASSERT)
        && entries.stream()
            .anyMatch(
                each -> each.fromNanos < defect.atNanos() && defect.atNanos() <= each.untilNanos);
  }
}
