package dev.ordeal.simulator.process;

import static dev.ordeal.simulator.process.FileContent.PAGE;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the disk holds of one file. Forces may end in another order than they began, so no page is
 * ever replaced by an older one.
 */
final class DurableContent {
  private FileContent content = FileContent.NOTHING;
  private boolean exists;

  /** The number of the latest state that was kept whole. */
  private long number;

  /** The pages that are from later states, with the numbers of those. */
  private final Map<Integer, Long> laterPages = new HashMap<>();

  /** The latest of those states; null if there is none. */
  private DiskFile.State partial;

  /** What the file held when it could not be forced; null if it always could. */
  private FileContent failed;

  /** The pages that programs have written since then. */
  private final BitSet rewritten = new BitSet();

  /** Returns nothing if not even the file's name has got to the disk. */
  Optional<FileContent> ifExists() {
    return exists ? Optional.of(content) : Optional.empty();
  }

  FileContent content() {
    return content;
  }

  boolean isOlderThan(DiskFile.State state) {
    return number < state.number();
  }

  void keepName() {
    exists = true;
  }

  /** Takes all of a later state. */
  void keep(DiskFile.State state) {
    content = after(state);
    exists = true;
    number = state.number();
    laterPages.values().removeIf(each -> each <= number);
    if (partial != null && !isOlderThan(partial)) {
      partial = null;
    }
  }

  /** Takes some pages of a later state, and grows to at least this length if the file has it. */
  void keep(DiskFile.State state, BitSet pages, long length) {
    if (partial == null || partial.number() < state.number()) {
      partial = state;
    }
    BitSet newer = new BitSet();
    for (int page = pages.nextSetBit(0); page >= 0; page = pages.nextSetBit(page + 1)) {
      newer.set(page, laterPages.merge(page, state.number(), Math::max) == state.number());
    }
    long end = Math.min((long) pages.length() * PAGE, state.content().size());
    content = content.with(writable(state), newer, grownTo(Math.max(end, length)));
    exists = true;
  }

  /** Returns what it would hold with all of a later state. */
  FileContent after(DiskFile.State state) {
    FileContent written = writable(state);
    if (partial == null || partial.number() <= state.number()) {
      return written;
    }
    BitSet pages = new BitSet();
    laterPages.forEach((page, each) -> pages.set(page, each > state.number()));
    return written.with(content, pages, grownTo(written.size()));
  }

  private long grownTo(long length) {
    return Math.min(partial.content().size(), Math.max(content.size(), length));
  }

  // ---- failed forces

  private FileContent writable(DiskFile.State state) {
    return failed == null ? state.content() : state.content().without(failed, rewritten, content);
  }

  void failedToKeep(FileContent lost, BitSet pages) {
    failed = (failed == null ? content : failed).with(lost, pages, lost.size());
    rewritten.andNot(pages);
  }

  void rewrote(int fromPage, int toPage) {
    if (failed != null) {
      rewritten.set(fromPage, toPage);
    }
  }

  /** Regards all pages as written again. */
  void forgetFailure() {
    failed = null;
  }
}
