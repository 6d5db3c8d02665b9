package dev.ordeal.simulator.race;

import dev.ordeal.simulator.thread.ThreadLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** What one simulation knows of a place. */
final class PlaceState {
  private static final Pattern READS =
      Pattern.compile(
          "(get(?!And|Or[CE])|(is|has)[A-Z]|contains|peek|find|to[A-Z]|(int|long|double)Value).*|size|length|exists|iterator|values|keySet|entrySet|stream|forEach|equals|indexOf|sum");
  private static final int OWN_IN_STEP = 200;
  private static final int LIBRARY_IN_STEP = 8;

  /** After so many samples a place is frequent, and gets only a few in each second. */
  private static final int FREQUENT = 2_000;

  private static final int IN_SECOND = 8;
  private static final long SECOND = 1_000_000_000;

  final Site site;
  final Place place;
  final String outermostClass;
  final boolean isOwn;
  final boolean mayWrite;
  final boolean locks;

  /** All files of a process count as one object. */
  final boolean isOfFiles;

  final List<Switch> switches = new ArrayList<>();
  long passes;

  private int samples;
  private long period;
  private int inPeriod;

  PlaceState(Site site, Place place) {
    this.site = site;
    this.place = place;
    this.outermostClass = place.className().split("\\$", 2)[0];
    this.isOwn = site.watched().isOwn(place.className());
    boolean calls = place.action() == Place.Action.CALL;
    this.mayWrite =
        calls ? !READS.matcher(place.member()).matches() : place.action() != Place.Action.READ;
    this.isOfFiles = calls && Set.of("java/io/File", "java/nio/file/Files").contains(site.owner());
    this.locks = calls && Set.of("lock", "tryLock", "lockInterruptibly").contains(place.member());
  }

  /** Returns whether to learn from this pass; a server has far too many for all. */
  boolean takesSample(ThreadLoop loop) {
    boolean isFrequent = samples >= FREQUENT;
    long present = isFrequent ? loop.now() / SECOND : loop.trace().steps();
    if (present != period) {
      period = present;
      inPeriod = 0;
    }
    if (inPeriod >= (isFrequent ? IN_SECOND : isOwn ? OWN_IN_STEP : LIBRARY_IN_STEP)) {
      return false;
    }
    inPeriod++;
    samples++;
    return true;
  }
}
