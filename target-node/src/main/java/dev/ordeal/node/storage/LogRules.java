package dev.ordeal.node.storage;

import dev.ordeal.node.storage.RecoveryRule.Action;
import java.io.IOException;

/**
 * The decisions that make a log safe. To test the harness itself, a log can be given rules in which
 * one decision is wrong.
 */
public class LogRules {

  /** The rules of a correct log. */
  public static final LogRules CORRECT = new LogRules();

  /** For subclasses that replace a decision. */
  protected LogRules() {}

  /**
   * Makes the content of a file durable. An error is final, because a second force may report
   * success for bytes that the kernel has dropped.
   *
   * @throws IOException if the disk failed; the state of the file is then unknown
   */
  public void makeDurable(Disk disk, String file) throws IOException {
    disk.force(file);
  }

  /**
   * Makes the names of files durable; a file without its name is lost.
   *
   * @throws IOException if the disk failed
   */
  public void makeNamesDurable(Disk disk) throws IOException {
    disk.forceDirectory();
  }

  /** Whether a frame is intact. */
  public boolean isSound(int storedChecksum, int computedChecksum) {
    return storedChecksum == computedChecksum;
  }

  /** What recovery does with a finding. */
  public Action actionOn(RecoveryRule found) {
    return found.action();
  }
}
