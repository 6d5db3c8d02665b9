package dev.ordeal.simulator.process;

import static dev.ordeal.simulator.process.FileContent.PAGE;
import static dev.ordeal.simulator.process.FileContent.pagesFor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A file's current and durable content, whatever its name. Only ranges that programs have written
 * are read again. If the length shows that a write was missed, the whole file is read.
 */
final class DiskFile {
  /** What a file held at some moment; later ones have higher numbers. */
  record State(DiskFile file, FileContent content, long number) {
    /** Puts it on the disk, unless a later one is there. */
    void keep() {
      file.keep(this);
    }
  }

  private static final int MOST_VERSIONS = 16;

  /** Counts the files of its disk. */
  private final int index;

  /** Another name of the file, which keeps its number from being given to a new file. */
  private final Path link;

  /** The pages that programs have written since the file was last read. */
  private final BitSet changed = new BitSet();

  /** The pages that take no space, since they were skipped or added by a new length. */
  private final BitSet holes = new BitSet();

  /** The holes that were written and not forced since. */
  private final BitSet filled = new BitSet();

  /** The pages that were cut off and not forced since. */
  private final BitSet cutOff = new BitSet();

  private final DurableContent durable = new DurableContent();

  private State latest = new State(this, FileContent.NOTHING, 0);
  private long size;
  private boolean unknown;
  private boolean copiedTo;
  private boolean mapped;
  private boolean writtenThrough;

  /** The length that a program gave it last. Any force keeps that. */
  private long givenLength;

  /** What it held at the last {@link #writeBack}; null before the first one. */
  private State seen;

  /** What it held after one of the writes since the last force, each with the same chance. */
  private State between;

  private int writes;

  /** Some of the contents that were on the disk under its name, the oldest first. */
  private List<FileContent> versions = new ArrayList<>();

  private boolean keepsVersions;
  private boolean written;
  private boolean forced;

  DiskFile(int index, Path link) {
    this.index = index;
    this.link = link;
  }

  int index() {
    return index;
  }

  Path link() {
    return link;
  }

  // ---- changes

  /** Learns of its real length. */
  void hasSize(long real) {
    unknown |= real != size;
    size = real;
  }

  void wrote(long from, long to) {
    written = true;
    int first = (int) (from / PAGE);
    int end = pagesFor(to);
    changed.set(first, end);
    durable.rewrote(first, end);
    growTo(from);
    for (int page = first; page < Math.min(end, holes.length()); page++) {
      if (holes.get(page)) {
        filled.set(page);
      }
    }
    holes.clear(first, end);
    size = Math.max(size, to);
  }

  void resized(long newSize) {
    if (newSize < size) {
      int first = (int) (newSize / PAGE);
      changed.set(first, pagesFor(size));
      cutOff.set(first, pagesFor(size));
      durable.rewrote(first, pagesFor(size));
    }
    growTo(newSize);
    size = newSize;
    givenLength = newSize;
  }

  private void growTo(long length) {
    // After a write that was missed, the file may be longer than it seems.
    if (length > size && !unknown) {
      holes.set(pagesFor(size), pagesFor(length));
    }
  }

  void wroteAnywhere() {
    unknown = true;
    copiedTo = true;
    filled.or(holes);
    holes.clear();
    durable.forgetFailure();
  }

  /** From now on it may change at any time. */
  void wasMapped() {
    mapped = true;
    durable.forgetFailure();
  }

  boolean isMapped() {
    return mapped;
  }

  /** Returns the first page in this range that is certainly a hole, or else the range's end. */
  int nextHole(int fromPage, int toPage) {
    int hole = holes.nextSetBit(fromPage);
    return mapped || hole < 0 ? toPage : Math.min(hole, toPage);
  }

  /** Returns whether it has a content that is new to the disk, and that no program has written. */
  boolean isForeign() {
    return unknown && !copiedTo && latest.number() == 0 && changed.isEmpty();
  }

  boolean isWrittenThrough() {
    return writtenThrough;
  }

  void setWrittenThrough(boolean isWrittenThrough) {
    writtenThrough = isWrittenThrough;
  }

  /** Returns what it holds now. */
  State read() throws IOException {
    hasSize(Files.size(link));
    if (unknown || mapped) {
      changed.set(0, (int) (size / PAGE) + 1);
    }
    boolean isSame = changed.isEmpty() && size == latest.content().size();
    FileContent content = isSame ? latest.content() : latest.content().updated(link, size, changed);
    changed.clear();
    unknown = false;
    latest = new State(this, content, latest.number() + 1);
    return latest;
  }

  // ---- the disk

  private void keep(State state) {
    if (durable.isOlderThan(state)) {
      durable.keep(state);
      writes = 0;
      addVersion();
    }
  }

  /** Puts a file on the disk that is not there yet, without its data. */
  void keepName() {
    durable.keepName();
  }

  /** A force that has begun. It concerns what the file held then. */
  final class Force {
    private final State state;
    private final BitSet pages = new BitSet();
    private final boolean isWhole;
    private final long length = givenLength;

    private Force(long from, long to) throws IOException {
      state = read();
      isWhole = from < PAGE && to >= size;
      pages.set((int) (Math.min(from, size) / PAGE), pagesFor(Math.min(to, size)));
      pages.or(cutOff);
    }

    DiskFile file() {
      return DiskFile.this;
    }

    boolean isWhole() {
      return isWhole;
    }

    /** Returns whether the file is new to the disk, or needs other space there than it has. */
    boolean allocates() {
      return onDisk().isEmpty()
          || state.content().size() != durable.content().size()
          || pages.intersects(filled)
          || (mapped && pages.intersects(holes));
    }

    void succeed() {
      forced = true;
      if (isWhole) {
        keep(state);
      } else if (durable.isOlderThan(state)) {
        durable.keep(state, pages, length);
        addVersion();
      }
      // Otherwise they may stand for changes that came during this force.
      if (state.number() == latest.number() && changed.isEmpty()) {
        filled.andNot(pages);
        cutOff.clear();
      }
    }

    void fail() {
      // Nothing shows whether a program writes the same bytes to a mapping again.
      if (!mapped) {
        durable.failedToKeep(state.content(), pages);
      }
    }
  }

  Force beginForce(long from, long to) throws IOException {
    return new Force(from, to);
  }

  /** Puts on the disk what it held at the last call; returns whether it still holds that. */
  boolean writeBack() throws IOException {
    State before = seen;
    seen = read();
    if (before == null) {
      return false;
    }
    boolean isSame = before.content().isSame(seen.content());
    keep(isSame ? seen : before);
    return isSame;
  }

  Optional<FileContent> onDisk() {
    return durable.ifExists();
  }

  /** Keeps the file's content after one randomly chosen write, for {@link #keepSome}. */
  void sample(SplittableRandom random) throws IOException {
    if (!mapped && random.nextInt(++writes) == 0) {
      between = read();
    }
  }

  /** Puts none, some or all of its writes on the disk. */
  void keepSome(SplittableRandom random) throws IOException {
    List<FileContent> contents = new ArrayList<>(List.of(durable.content()));
    if (between != null && durable.isOlderThan(between)) {
      contents.add(durable.after(between));
    }
    contents.add(durable.after(read()));
    int chosen = random.nextInt(contents.size());
    FileContent content = contents.get(chosen);
    if (chosen + 1 < contents.size() && random.nextBoolean()) {
      content = content.tornTowards(contents.get(chosen + 1), random);
    }
    keep(new State(this, durable.content().reorderedTowards(content, random), latest.number()));
  }

  /** Gives it this content again; returns whether it held another one. */
  boolean restore(FileContent content) throws IOException {
    FileContent present = read().content();
    between = null;
    seen = null;
    givenLength = 0;
    // A truncation that is taken back leaves data where holes were made since.
    holes.andNot(cutOff);
    cutOff.clear();
    if (content.isSame(present)) {
      return false;
    }
    content.writeOver(link, present);
    size = content.size();
    latest = new State(this, content, latest.number() + 1);
    return true;
  }

  // ---- damage

  /** Returns whether a program has written to it. */
  boolean isWritten() {
    return written || copiedTo || mapped;
  }

  /** Returns whether a program has forced it. */
  boolean isForced() {
    return forced;
  }

  void keepVersions() {
    keepsVersions = true;
  }

  List<FileContent> versions() {
    return versions;
  }

  void inheritVersions(DiskFile replaced) {
    versions = new ArrayList<>(replaced.versions);
    addVersion();
  }

  private void addVersion() {
    if (!keepsVersions
        || (!versions.isEmpty() && versions.get(versions.size() - 1).isSame(durable.content()))) {
      return;
    }
    if (versions.size() == MOST_VERSIONS) {
      // Every second one goes, so old ones become rare.
      for (int i = MOST_VERSIONS - 1; i > 0; i -= 2) {
        versions.remove(i);
      }
    }
    versions.add(durable.content());
  }

  /** Gives it a content, also on the disk. */
  void replace(FileContent content) throws IOException {
    restore(content);
    durable.forgetFailure();
    durable.keep(read());
    writes = 0;
  }
}
