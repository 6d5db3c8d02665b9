package dev.ordeal.simulator.process;

import static dev.ordeal.simulator.process.FileContent.PAGE;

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

  /** Another name of the file, which keeps its number from being given to a new file. */
  private final Path link;

  /** The pages that programs have written since the file was last read. */
  private final BitSet changed = new BitSet();

  private State latest = new State(this, FileContent.NOTHING, 0);
  private long size;
  private boolean unknown;
  private boolean mapped;
  private boolean writtenThrough;

  /** What is on the disk; null if nothing ever got there. */
  private State kept;

  /** What it held when it could not be forced; null if it always could. */
  private FileContent failed;

  /** The pages that programs have written since then. */
  private final BitSet rewritten = new BitSet();

  /** What it held after one of the writes since the last force, each with the same chance. */
  private State between;

  private int writes;

  DiskFile(Path link) {
    this.link = link;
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
    changed.set((int) (from / PAGE), (int) ((to - 1) / PAGE) + 1);
    if (failed != null) {
      rewritten.set((int) (from / PAGE), (int) ((to - 1) / PAGE) + 1);
    }
    size = Math.max(size, to);
  }

  void resized(long newSize) {
    if (newSize < size) {
      wrote(newSize, size);
    }
    size = newSize;
  }

  void wroteAnywhere() {
    unknown = true;
  }

  /** From now on it may change at any time. */
  void wasMapped() {
    mapped = true;
  }

  /** Returns whether it has a content that is new to the disk, and that no program has written. */
  boolean isForeign() {
    return unknown && latest.number() == 0 && changed.isEmpty();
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
    if (kept == null || kept.number() < state.number()) {
      FileContent content =
          failed == null
              ? state.content()
              : state.content().without(failed, rewritten, onDisk().orElse(FileContent.NOTHING));
      kept = new State(this, content, state.number());
      writes = 0;
    }
  }

  void failedToKeep(State state) {
    failed = state.content();
    rewritten.clear();
  }

  Optional<FileContent> onDisk() {
    return Optional.ofNullable(kept).map(State::content);
  }

  /** Keeps the file's content after one randomly chosen write, for {@link #keepSome}. */
  void sample(SplittableRandom random) throws IOException {
    if (!mapped && random.nextInt(++writes) == 0) {
      between = read();
    }
  }

  /** Puts none, some or all of its writes on the disk. */
  void keepSome(SplittableRandom random) throws IOException {
    List<State> states = new ArrayList<>();
    states.add(kept == null ? new State(this, FileContent.NOTHING, 0) : kept);
    if (between != null && between.number() > states.get(0).number()) {
      states.add(between);
    }
    states.add(read());
    int index = random.nextInt(states.size());
    FileContent content = states.get(index).content();
    if (index + 1 < states.size() && random.nextBoolean()) {
      content = content.tornTowards(states.get(index + 1).content(), random);
    }
    keep(new State(this, content, latest.number()));
  }

  /** Gives it this content again; returns whether it held another one. */
  boolean restore(FileContent content) throws IOException {
    FileContent present = read().content();
    between = null;
    if (content.isSame(present)) {
      return false;
    }
    content.writeOver(link, present);
    size = content.size();
    latest = new State(this, content, latest.number() + 1);
    return true;
  }
}
